package dev.workhorse.docs;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

/**
 * Runs the SQL of the page about events in {@code psql}, with a role that has only the
 * grants of that page.
 */
@Tag(Kind.PROCESS)
class SqlEventsDocsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	private final JdbcTemplate owner = database.jdbc();

	private final String role = "shop_" + database.database().name();

	private final List<Integer> paid = new CopyOnWriteArrayList<>();

	private final Workhorse node = database.builder()
		.handler(HandlerDefinition.of("send-receipt", Order.class, (order, job) -> this.paid.add(order.id()))
			.subscribedTo(Subscription.to("order.paid")))
		.build();

	@BeforeEach
	void createShop() {
		this.owner.execute("""
				create role %1$s login password 'secret';
				create table orders (id integer primary key, paid boolean not null default false);
				grant select, update on orders to %1$s""".formatted(this.role));
		this.node.start();
	}

	@AfterEach
	void dropShop() {
		this.node.stop(Duration.ZERO);
		this.owner.execute("drop table orders; drop owned by %1$s; drop role %1$s".formatted(this.role));
	}

	@Test
	void roleMayEmitOnceItHasTheGrantsAndMayDoNothingElse() throws Exception {
		String emit = "select workhorse.emit('order.paid', '{\"id\": 7}')";
		this.owner.execute("grant usage on schema workhorse to " + this.role);
		assertThat(psql(emit)).contains("permission denied for function emit");
		this.owner.execute(example("grants"));
		assertThat(psql(emit)).matches("[0-9a-f-]{36}");
		assertThat(psql(emit.replace("paid", "payed"))).contains("no handler subscribes to event 'order.payed'",
				"HINT");
		assertThat(psql("select from workhorse.event")).contains("permission denied for table event");
		awaitPaid(7);
	}

	@Test
	void callersFunctionsDoNotRunWithTheOwnersRights() throws Exception {
		this.owner.execute(example("grants") + "create schema own authorization " + this.role);
		assertThat(psql("""
				create function own.starts_with(text, text) returns boolean language sql as 'select true';
				set search_path = own, pg_catalog;
				select workhorse.emit('order.paid', '{"id": 7}')""")).matches("[0-9a-f-]{36}");
		awaitPaid(7);
	}

	@Test
	void triggerEmitsForEachCommittedChange() throws Exception {
		this.owner.execute(example("grants") + example("emit") + "insert into orders select generate_series(1, 4)");
		assertThat(psql("begin; update orders set paid = true; rollback")).isEmpty();
		assertThat(psql("update orders set paid = true where id <= 2")).isEmpty();
		assertThat(psql("update orders set paid = true where id <= 3")).isEmpty();
		awaitPaid(1, 2, 3);
	}

	@Test
	void migrationPassesWithoutTheSchemaIfThereAreNoRows() {
		this.owner.execute(example("migration").replace("workhorse.", "absent."));
		this.owner.execute("insert into orders values (1, true), (2, false), (3, true);" + example("migration"));
		awaitPaid(1, 3);
	}

	private void awaitPaid(Integer... orders) {
		Polling.await("all events have run").until(() -> this.owner.queryForObject("""
				select not exists (select from workhorse.event where dispatched_at is null)
				  and not exists (select from workhorse.job_run)""", Boolean.class));
		assertThat(this.paid).containsExactlyInAnyOrder(orders);
	}

	private String example(String name) {
		Matcher block = Pattern.compile("<!-- sql: " + name + " -->\\s*```sql\\n(.*?)```", Pattern.DOTALL)
			.matcher(Docs.page("learning/events.md"));
		assertThat(block.find()).as("the example " + name).isTrue();
		return block.group(1).replace("shop_role", this.role);
	}

	private String psql(String sql) throws IOException, InterruptedException {
		URI server = URI.create(database.database().jdbcUrl().substring("jdbc:".length()));
		ProcessBuilder psql = new ProcessBuilder("psql", "-XAtq", "-c", sql,
				"postgresql://%s:secret@%s%s".formatted(this.role, server.getAuthority(), server.getPath()))
			.redirectErrorStream(true);
		Process process;
		try {
			process = psql.start();
		}
		catch (IOException ex) {
			return abort("psql is not installed");
		}
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		process.waitFor();
		return output.strip();
	}

	record Order(int id) {
	}

}
