package dev.workhorse.internal.worker;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.WorkhorseException;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.schema.DatabaseWarnings;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.internal.sql.SchemaName;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.DeadLetterGroup;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.KeyLimit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.SchemaMode;
import dev.workhorse.runtime.SchemaSql;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.PgBouncer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Workhorse on databases, drivers and poolers that are not set up in the usual way.
 */
@Tag(Kind.EXHAUSTIVE)
class PlatformIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	private static final HandlerDefinition ECHO = HandlerDefinition.of("echo", String.class,
			(text, job) -> job.checkpoint("step", String.class, () -> text));

	private final List<Workhorse> nodes = new ArrayList<>();

	@AutoClose
	private final Logs logs = new Logs();

	@AfterEach
	void stopNodes() {
		this.nodes.forEach((node) -> node.stop(Duration.ZERO));
	}

	@ParameterizedTest
	@ValueSource(strings = { "preferQueryMode=simple", "prepareThreshold=-1" })
	void jobsRunAndNotificationsArriveWithDriverSetting(String setting) {
		try (HikariDataSource pool = pool(database.database().jdbcUrl() + "&" + setting)) {
			exercise(start(Workhorse.builder(pool)
				.handler(ECHO)
				.workOn("default", 2)
				.workOn("limited", 2)
				.limitPerKey("limited", 1)
				.limitRate("limited", 100, Duration.ofSeconds(1))), "limited");
			new Maintenance(pool, "workhorse", new RetentionSettings(Duration.ZERO, Duration.ZERO, Duration.ZERO,
					Duration.ofDays(1), Duration.ofDays(1)))
				.run();
			stopNodes();
			assertThat(this.logs.warnings()).isEmpty();
		}
	}

	@Test
	void rowLevelSecurityWithoutAPolicyAndDisabledTriggersAreWarnedOf() {
		database.builder().schema("guarded").build().prepareSchema();
		database.jdbc().execute("""
				alter table guarded.job_run enable row level security;
				alter table guarded.job enable row level security;
				create policy everything on guarded.job using (true)
				""");
		new DatabaseWarnings(database.dataSource(), "guarded", new SetupWarnings()).checkAndLog();
		assertThat(this.logs.warnings()).isEmpty();
		new DatabaseWarnings(
				database.database()
					.newDataSource((config) -> config
						.setConnectionInitSql("set session_replication_role = replica; set role pg_read_all_data")),
				"guarded", new SetupWarnings())
			.checkAndLog();
		assertThat(this.logs.containing("the tables [job_run] of schema 'guarded'")).hasSize(1);
		assertThat(this.logs.containing("session_replication_role")).hasSize(1);
	}

	@Test
	void schemaMayBeNamedLikeAKeyword() {
		WorkhorseBuilder builder = database.builder().schema("order").handler(ECHO);
		builder.build().prepareSchema();
		exercise(start(builder), "default");
		assertThat(
				database.jdbc().queryForList("select word from pg_get_keywords() where catcode <> 'U'", String.class))
			.isNotEmpty()
			.allSatisfy((word) -> assertThat(SchemaName.quoteIfKeyword(word)).isEqualTo('"' + word + '"'));
	}

	@Test
	void latin1DatabaseTakesAnyKeyAndAnyError() {
		String name = database.database().name() + "_latin1";
		database.jdbc().execute("create database " + name + " encoding 'LATIN1' locale 'C' template template0");
		try (HikariDataSource pool = pool(PostgresServer.shared().jdbcUrl(name))) {
			new JdbcTemplate(pool).execute("create schema workhorse;" + SchemaSql.create("workhorse"));
			Workhorse node = start(Workhorse.builder(pool)
				.handler(ECHO)
				.handler(HandlerDefinition.of("fail", String.class, (text, job) -> {
					throw new IllegalStateException("Gebühr: 5 €");
				})));
			exercise(node, "default");
			UUID failed = node.queue().enqueue("fail", "x", EnqueueOptions.defaults().maxAttempts(1));
			awaitState(node, failed, JobState.FAILED);
			assertThat(Internals.of(node).jobs().deadLetterGroups(DeadLetterFilter.all()))
				.extracting(DeadLetterGroup::errorMessage)
				.containsExactly("Gebühr: 5 ?");
			assertThat(this.logs.containing("encoding LATIN1")).hasSize(1);
			stopNodes();
		}
		finally {
			database.jdbc().execute("drop database " + name + " with (force)");
		}
	}

	@Test
	void keyWaitMayExceedTheLongestLockTimeout() {
		Queue queue = database.builder().keyWait(Duration.ofDays(30)).build().queue();
		UUID first = queue.enqueue("echo", "x", keyed("patient"));
		UUID second = database.transaction().execute((status) -> queue.enqueue("echo", "x", keyed("more patient")));
		assertThat(List.of(first, second)).allSatisfy((id) -> assertThat(database.jobs().find(id)).isPresent());
	}

	@Test
	@EnabledIf("dev.workhorse.testsupport.PgBouncer#isInstalled")
	@Tag(Kind.PROCESS)
	void noSharedSessionListensBehindAPoolerInTransactionMode() throws SQLException {
		try (PgBouncer bouncer = PgBouncer.inFrontOf(database.database());
				HikariDataSource pool = pool(bouncer.jdbcUrl())) {
			start(Workhorse.builder(pool).handler(ECHO));
			Polling.await().until(() -> !this.logs.containing("a pooler may share").isEmpty());
			// two open transactions occupy both sessions of the pooler
			try (Connection first = pool.getConnection(); Connection second = pool.getConnection()) {
				for (Connection connection : List.of(first, second)) {
					connection.setAutoCommit(false);
					assertThat(new JdbcTemplate(new SingleConnectionDataSource(connection, true))
						.queryForList("select pg_listening_channels()")).isEmpty();
				}
			}
			stopNodes();
		}
	}

	@Test
	@EnabledIf("dev.workhorse.testsupport.PgBouncer#isInstalled")
	@Tag(Kind.PROCESS)
	void nodeListensBehindAPoolerInSessionMode() {
		try (PgBouncer bouncer = PgBouncer.inSessionMode(database.database());
				HikariDataSource pool = pool(bouncer.jdbcUrl())) {
			exercise(start(Workhorse.builder(pool).handler(ECHO)), "default");
			stopNodes();
		}
	}

	@Test
	@EnabledIf("dev.workhorse.testsupport.PgBouncer#isInstalled")
	@Tag(Kind.PROCESS)
	void movedJobsObeyTheLimitOfTheirKeyBehindAPoolerInTransactionMode() {
		String queue = database.unique("pooled");
		Audit audit = new Audit("ada", "plan");
		try (PgBouncer bouncer = PgBouncer.inFrontOf(database.database());
				HikariDataSource pool = pool(bouncer.jdbcUrl())) {
			Workhorse node = start(Workhorse.builder(pool).manual().workOn(queue, 5).handler(ECHO));
			Jobs jobs = node.jobs();
			EnqueueOptions misplaced = EnqueueOptions.defaults().queue(queue + "-old").concurrencyKey("acme");
			List<UUID> ids = Stream.generate(() -> node.queue().enqueue("echo", "", misplaced)).limit(3).toList();
			new TransactionTemplate(new JdbcTransactionManager(pool)).executeWithoutResult((status) -> {
				jobs.keyLimits().set(queue, "acme", KeyLimit.none().withConcurrency(1), audit);
				jobs.move(ids.get(2), queue, audit);
				jobs.changePriority(ids.get(2), 5, audit);
			});
			jobs.completeBulk(jobs.prepareBulk(BulkAction.moveTo(queue), JobSearch.all().among(ids)).id(), audit);
			Loops loops = Loops.of(node);
			loops.poll();
			assertThat(loops.claim(queue, 5)).containsExactly(ids.get(2));
			jobs.keyLimits().override(queue, "acme", KeyLimit.none().withConcurrency(2), audit);
			assertThat(loops.claim(queue, 5)).containsExactly(ids.get(0));
			stopNodes();
		}
	}

	@Test
	void startPreparesAnAbsentSchemaAsItsModeSays() {
		WorkhorseBuilder builder = database.builder().schema("unprepared").handler(ECHO);
		assertThatExceptionOfType(WorkhorseException.class)
			.isThrownBy(() -> start(builder.schemaMode(SchemaMode.VALIDATE)))
			.withMessageContaining("'unprepared' is absent");
		exercise(start(builder.schemaMode(SchemaMode.MIGRATE)), "default");
	}

	@Test
	void publicationThatBlocksRetentionIsNamedWithACureThatWorks() {
		try (CoreDatabase published = CoreDatabase.unused()) {
			JdbcTemplate jdbc = published.jdbc();
			// since version 18, "full" conflicts with the generated column
			boolean strict = jdbc.queryForObject("show server_version_num", Integer.class) >= 180_000;
			jdbc.execute("create publication everything for all tables");
			jdbc.execute("alter table workhorse.job_outcome replica identity " + ((strict) ? "full" : "nothing"));
			start(published.builder().workerEnabled(false));
			stopNodes();
			published.queue().enqueue("finished", 1);
			jdbc.execute("""
					with run as (delete from workhorse.job_run returning job_id)
					insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
					select job_id, 'succeeded', 1, now() - interval '2 days' from run""");
			Maintenance maintenance = new Maintenance(published.dataSource(), "workhorse", RetentionSettings.DEFAULTS);
			assertThatExceptionOfType(DataAccessException.class).isThrownBy(maintenance::run);
			String cure = "alter table workhorse.job_outcome replica identity default";
			assertThat(this.logs.warnings()).singleElement().asString().contains(cure);
			jdbc.execute(cure);
			assertThatNoException().isThrownBy(maintenance::run);
			assertThat(published.count("job")).isZero();
		}
	}

	private Workhorse start(WorkhorseBuilder builder) {
		Workhorse node = builder.build();
		this.nodes.add(node);
		node.start();
		return node;
	}

	private static HikariDataSource pool(String url) {
		return database.database().newDataSource((config) -> {
			config.setJdbcUrl(url);
			config.setInitializationFailTimeout(60_000);
		});
	}

	private static void exercise(Workhorse node, String queue) {
		Polling.await().until(() -> Internals.of(node).workerStatus().listening());
		EnqueueOptions shortKey = keyed(database.unique("k")).queue(queue);
		UUID single = node.queue().enqueue("echo", "Grüße", shortKey);
		List<EnqueueResult> batch = node.queue()
			.enqueueAll(List.of(new EnqueueRequest("echo", "Grüße", shortKey),
					new EnqueueRequest("echo", "x", keyed(database.unique("注文-with-a-rather-long-key")))));
		assertThat(batch.get(0).jobId()).isEqualTo(single);
		awaitState(node, single, JobState.SUCCEEDED);
		awaitState(node, batch.get(1).jobId(), JobState.SUCCEEDED);
		EmitOptions once = EmitOptions.dedupeKey(database.unique("e"));
		UUID event = node.conductor().emit("noted", "x", once);
		assertThat(node.conductor().emit("noted", "x", once)).isEqualTo(event);
		assertThat(Internals.of(node).jobs().statistics(Duration.ZERO).keys()).containsKey("idempotency");
		node.recurringJobs().put("daily", "echo", "x", Recurrence.every(Duration.ofDays(1)));
		assertThat(node.recurringJobs().remove("daily")).isTrue();
	}

	private static EnqueueOptions keyed(String key) {
		return EnqueueOptions.idempotency(Idempotency.key(key));
	}

	private static void awaitState(Workhorse node, UUID job, JobState state) {
		Polling.await().untilAsserted(() -> assertThat(node.jobs().find(job).orElseThrow().state()).isEqualTo(state));
	}

}
