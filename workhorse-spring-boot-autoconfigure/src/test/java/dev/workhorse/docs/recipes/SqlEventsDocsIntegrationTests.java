package dev.workhorse.docs.recipes;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.InstalledPostgres;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the SQL of the page about events in {@code psql}, with a role that has only the
 * grants of that page.
 */
@Tag(Kind.PROCESS)
@EnabledIf(value = "dev.workhorse.testsupport.InstalledPostgres#isInstalled", disabledReason = "There is no psql")
class SqlEventsDocsIntegrationTests {

	private static final Recipe recipe = Recipe.ofPage("../learning/events.md");

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final JdbcTemplate owner = new JdbcTemplate(database.dataSource());

	private final String role = "shop_" + database.name();

	private final List<Integer> paid = new CopyOnWriteArrayList<>();

	private final Workhorse node = Workhorse.builder(database.dataSource())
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
		this.owner.execute(example("grant "));
		assertThat(psql(emit)).matches("[0-9a-f-]{36}");
		assertThat(psql(emit.replace("paid", "payed"))).contains("no handler subscribes to event 'order.payed'",
				"HINT");
		assertThat(psql("select from workhorse.event")).contains("permission denied for table event");
		awaitPaid(7);
	}

	@Test
	void callersFunctionsDoNotRunWithTheOwnersRights() throws Exception {
		this.owner.execute(example("grant ") + "create schema own authorization " + this.role);
		assertThat(psql("""
				create function own.starts_with(text, text) returns boolean language sql as 'select true';
				set search_path = own, pg_catalog;
				select workhorse.emit('order.paid', '{"id": 7}')""")).matches("[0-9a-f-]{36}");
		awaitPaid(7);
	}

	@Test
	void triggerEmitsForEachCommittedChange() throws Exception {
		this.owner.execute(
				example("grant ") + example("create function") + "insert into orders select generate_series(1, 4)");
		assertThat(psql("begin; update orders set paid = true; rollback")).isEmpty();
		assertThat(psql("update orders set paid = true where id <= 2")).isEmpty();
		assertThat(psql("update orders set paid = true where id <= 3")).isEmpty();
		awaitPaid(1, 2, 3);
	}

	@Test
	void migrationPassesWithoutTheSchemaIfThereAreNoRows() {
		this.owner.execute(example("do ").replace("workhorse.", "absent."));
		this.owner.execute("insert into orders values (1, true), (2, false), (3, true);" + example("do "));
		awaitPaid(1, 3);
	}

	private void awaitPaid(Integer... orders) {
		Polling.await("all events have run").until(() -> this.owner.queryForObject("""
				select not exists (select from workhorse.event where dispatched_at is null)
				  and not exists (select from workhorse.job_run)""", Boolean.class));
		assertThat(this.paid).containsExactlyInAnyOrder(orders);
	}

	private String example(String beginning) {
		String block = recipe.blocks("sql")
			.stream()
			.filter((sql) -> sql.startsWith(beginning))
			.findFirst()
			.orElseThrow();
		return block.replace("shop_role", this.role);
	}

	private String psql(String sql) throws IOException, InterruptedException {
		URI server = URI.create(database.jdbcUrl().substring("jdbc:".length()));
		Process process = new ProcessBuilder(InstalledPostgres.programs().resolve("psql").toString(), "-XAtq", "-c",
				sql, "postgresql://%s:secret@%s%s".formatted(this.role, server.getAuthority(), server.getPath()))
			.redirectErrorStream(true)
			.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		process.waitFor();
		return output.strip();
	}

	record Order(int id) {
	}

}
