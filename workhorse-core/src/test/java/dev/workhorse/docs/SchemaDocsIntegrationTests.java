package dev.workhorse.docs;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.operations.JobState;
import dev.workhorse.released.ReleasedDump;
import dev.workhorse.runtime.SchemaMode;
import dev.workhorse.runtime.SchemaSql;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.function.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Holds {@code docs/reference/schema.md} and the grants of
 * {@code docs/operating/schema.md} to the schema.
 */
@Tag(Kind.SCHEMA)
class SchemaDocsIntegrationTests {

	private static final Pattern NAME = Pattern.compile("`([a-z_.]+)`");

	@Test
	void everyTableIsDescribedAndThePageNamesOnlyColumnsThatExist() {
		try (CoreDatabase database = CoreDatabase.unused()) {
			List<String> tables = database.jdbc().queryForList("""
					select tablename from pg_tables
					where schemaname = 'workhorse' and tablename not like 'databasechangelog%'""", String.class);
			List<String> columns = database.jdbc().queryForList("""
					select table_name || '.' || column_name from information_schema.columns
					where table_schema = 'workhorse'""", String.class);
			assertThat(tables).as("schema.txt describes every table")
				.isNotEmpty()
				.allSatisfy((table) -> assertThat(Docs.page("reference/schema.txt"))
					.containsPattern("(?m)^table " + table + " .*-- \\S"));
			assertThat(namesUnder("## Stored values")).isNotEmpty().isSubsetOf(columns);
		}
	}

	/**
	 * Return the names in the first column of the table under a heading.
	 */
	private static List<String> namesUnder(String heading) {
		return Docs.page("reference/schema.md")
			.lines()
			.dropWhile((line) -> !line.equals(heading))
			.skip(1)
			.takeWhile((line) -> !line.startsWith("## "))
			.filter((line) -> line.startsWith("| `"))
			.flatMap((row) -> NAME.matcher(row.substring(0, row.indexOf('|', 1))).results())
			.map((name) -> name.group(1))
			.toList();
	}

	@Test
	void schemaThatWasAppliedByHandWorksForARoleWithTheDocumentedGrants() {
		try (TestDatabase database = TestDatabase.create("docs_by_hand", SchemaDocsIntegrationTests::applyByHand)) {
			withRole(database, List.of("grants"),
					(restricted) -> assertThat(run(restricted)).isEqualTo(JobState.SUCCEEDED));
		}
	}

	@Test
	void eventsAreDispatchedAfterAnUpgradeThatWithholdsFunctionsFromPublic() throws Exception {
		try (TestDatabase database = ReleasedDump.VERSION_7.restore()) {
			new JdbcTemplate(database.dataSource())
				.execute("alter default privileges revoke execute on functions from public");
			withRole(database, List.of("grants", "grants before an upgrade"), (restricted) -> {
				Workhorse.builder(database.dataSource()).build().prepareSchema();
				assertThat(emitAndReceive(restricted, "hello")).isEqualTo("hello");
				assertThatNoException().isThrownBy(Workhorse.builder(restricted).build().jobs()::countLive);
			});
		}
	}

	private static void withRole(TestDatabase database, List<String> grantMarkers, ThrowingConsumer<DataSource> test) {
		JdbcTemplate owner = new JdbcTemplate(database.dataSource());
		String role = database.name() + "_app";
		owner.execute("create role " + role);
		try {
			grantMarkers.forEach((marker) -> owner.execute(grants(marker, role)));
			test.accept(database.newDataSource((config) -> config.setConnectionInitSql("set role " + role)));
		}
		finally {
			owner.execute("drop owned by " + role);
			owner.execute("drop role " + role);
		}
	}

	private static String emitAndReceive(DataSource dataSource, String message) throws Exception {
		CompletableFuture<String> received = new CompletableFuture<>();
		Workhorse workhorse = Workhorse.builder(dataSource)
			.schemaMode(SchemaMode.VALIDATE)
			.workOn("greetings", 1)
			.handler(HandlerDefinition.of("greet", String.class, (payload, job) -> received.complete(payload))
				.subscribedTo(Subscription.to("greeted").queue("greetings")))
			.build();
		workhorse.prepareSchema();
		workhorse.start();
		try {
			workhorse.conductor().emit("greeted", message);
			return received.get(1, TimeUnit.MINUTES);
		}
		finally {
			workhorse.stop(Duration.ofSeconds(5));
		}
	}

	private static JobState run(DataSource dataSource) {
		Workhorse workhorse = Workhorse.builder(dataSource)
			.schemaMode(SchemaMode.VALIDATE)
			.handler(HandlerDefinition.of("hello", String.class, (payload, job) -> {
				if (job.attempt() == 1) {
					throw new IllegalStateException("fails once, to write an event");
				}
				return payload;
			}))
			.retryPolicy(RetryPolicy.parse("fixed:PT0.01S"))
			.build();
		workhorse.prepareSchema();
		workhorse.start();
		try {
			UUID job = workhorse.queue().enqueue("hello", "x");
			return Polling.await("the job to finish")
				.until(() -> workhorse.jobs().find(job).orElseThrow().state(), JobState::isFinished);
		}
		finally {
			workhorse.stop(Duration.ofSeconds(5));
		}
	}

	private static void applyByHand(DataSource dataSource) {
		JdbcTemplate jdbc = new JdbcTemplate(dataSource);
		jdbc.execute("create schema workhorse");
		jdbc.execute(SchemaSql.create("workhorse"));
	}

	private static String grants(String marker, String role) {
		Matcher grants = Pattern.compile("<!-- " + marker + " -->\\s*```sql\\n(.*?)```", Pattern.DOTALL)
			.matcher(Docs.page("operating/schema.md"));
		assertThat(grants.find()).isTrue();
		return grants.group(1).replace("app_role", role);
	}

}
