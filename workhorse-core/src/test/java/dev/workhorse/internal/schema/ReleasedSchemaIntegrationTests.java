package dev.workhorse.internal.schema;

import java.io.IOException;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.internal.key.KeySecretException;
import dev.workhorse.released.ReleasedDump;
import dev.workhorse.runtime.SchemaMode;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OnEachLiquibase;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.Race;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Upgrades the schema of each release, or refuses it with the next step.
 */
@Tag(Kind.SCHEMA)
class ReleasedSchemaIntegrationTests {

	private static List<String> schemaOfAFirstStart;

	@AutoClose
	private TestDatabase database;

	private JdbcTemplate jdbc;

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "VERSION_\\d+")
	@OnEachLiquibase
	void nodesThatStartTogetherUpgradeToTheSchemaOfAFirstStart(ReleasedDump dump) throws Exception {
		restore(dump);
		DataSource pool = this.database
			.newDataSource((config) -> config.setTransactionIsolation("TRANSACTION_REPEATABLE_READ"));
		// Liquibase applies each later upgrade to the dump of the version before it.
		int next = (dump.version() == 0 || dump.version() >= JobSchema.VERSION - 2) ? JobSchema.VERSION
				: dump.version() + 1;
		assertThat(Race.of(2).run(() -> {
			new SchemaMigrator(pool, "workhorse", next).migrate();
			return true;
		}).failures()).isEmpty();
		this.jdbc.execute(SchemaScripts.upgradeInOneTransaction("workhorse", next, JobSchema.VERSION));
		dump.builder(pool).build().prepareSchema();
		assertUpgraded(dump);
	}

	@Test
	void upgradeStoresTheLongerRetentionThatNodesOfVersion9Had() throws Exception {
		restore(ReleasedDump.VERSION_9);
		this.jdbc.execute("""
				delete from workhorse.node_setup;
				insert into workhorse.node_setup (
				  id, reported_at, valid_until, succeeded_ms, failed_ms, cancelled_ms, events_ms, runs_jobs, name,
				  warning_names, warning_texts
				)
				select gen_random_uuid(), now(), now(), ms, 1209600000, 0, 86400000, true, 'old', '{}', '{}'
				from unnest(array[7776000000, 172800000, 86400000]) as ms""");
		new JobSchema(this.database.dataSource(), "workhorse").migrate();
		assertThat(this.jdbc.queryForList("select concat_ws(' ', kind, name, value -> 'ms') from workhorse.declaration",
				String.class))
			.containsExactly("retention succeeded of 0.12.0 7776000000");
	}

	// No erasure looks for a concurrency key in that table.
	@Test
	void upgradeDeletesTheRatesOfVersion1() throws Exception {
		restore(ReleasedDump.VERSION_10);
		this.jdbc.update("insert into workhorse.start_rate values ('default', 'ada', 'infinity')");
		new JobSchema(this.database.dataSource(), "workhorse").migrate();
		assertThat(this.jdbc.queryForList("select * from workhorse.start_rate")).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(names = { "VERSION_0", "VERSION_1" })
	void killDuringTheUpgradeLosesNothing(ReleasedDump dump) throws Exception {
		restore(dump);
		List<String> jobs = jobs();
		try (Connection blocker = this.database.newConnection(); Statement statement = blocker.createStatement()) {
			// Holds up the last statement of the upgrade.
			statement.execute("begin; alter function workhorse.schema_version() stable");
			MigratingNode node = new MigratingNode(this.database, JobSchema.VERSION);
			Polling.await().until(() -> JobSchema.isTrue(this.jdbc, """
					select count(*) > 0 from pg_stat_activity
					where datname = current_database() and wait_event = 'transactionid'
					"""));
			node.kill();
		}
		assertThat(JobSchema.version(this.jdbc, "workhorse", false)).isEqualTo(dump.version());
		dump.builder(this.database.dataSource()).build().prepareSchema();
		assertUpgraded(dump);
		assertThat(jobs()).isEqualTo(jobs);
	}

	@ParameterizedTest
	@EnumSource(names = { "VERSION_0", "VERSION_1" })
	void oldSchemaIsRefusedUnlessItMayBeUpgraded(ReleasedDump dump) throws Exception {
		restore(dump);
		for (SchemaMode mode : List.of(SchemaMode.VALIDATE, SchemaMode.NONE)) {
			assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> start(mode))
				.withMessageContainingAll("is at version " + dump.version(), "mode=migrate",
						"--from=" + dump.version());
		}
	}

	@ParameterizedTest
	@EnumSource
	void schemaThatNoLongerSupportsThisVersionIsRefused(SchemaMode mode) {
		this.database = TestDatabase.create("core", (pool) -> Workhorse.builder(pool).build().prepareSchema());
		new JdbcTemplate(this.database.dataSource()).execute(
				"""
						create or replace function workhorse.schema_version() returns integer language sql as 'select 99';
						create or replace function workhorse.oldest_supported_version() returns integer language sql as 'select 98'
						""");
		assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> start(mode))
			.withMessageContainingAll("is at version 99", "use the release of Workhorse that upgraded it");
	}

	@Test
	void version0IsLeftAloneWhileItsNodesSendHeartbeats() throws Exception {
		restore(ReleasedDump.VERSION_0);
		String heartbeat = "update workhorse.worker set alive_until = now() + interval '30 seconds'";
		this.jdbc.update(heartbeat);
		CompletableFuture<Void> start = CompletableFuture.runAsync(() -> start(SchemaMode.MIGRATE));
		Polling.await().until(() -> this.jdbc.update(heartbeat) > 0 && start.isDone());
		assertThatThrownBy(start::join).cause()
			.isInstanceOf(SchemaException.class)
			.hasMessageEndingWith("stop all of them, then start this node again");
		assertThat(JobSchema.version(this.jdbc, "workhorse", false)).isZero();
	}

	@Test
	void keysOfVersion0SurviveAFirstStartWithoutTheirPepper() throws Exception {
		ReleasedDump dump = ReleasedDump.VERSION_0_WITH_PEPPER;
		restore(dump);
		start(SchemaMode.MIGRATE);
		assertThatExceptionOfType(KeySecretException.class)
			.isThrownBy(dump.builder(this.database.dataSource()).manual().build()::start)
			.withMessageContaining("set check_value = ''");
		this.jdbc.update("update workhorse.key_secret set check_value = ''");
		assertUpgraded(dump);
	}

	@Test
	void blankPepperOfVersion0KeepsItsKeys() throws Exception {
		restore(ReleasedDump.VERSION_0);
		// The hash of version 0 for the dedupe key of this job, with one space as pepper.
		UUID job = this.jdbc.queryForObject("""
				update workhorse.job
				set key_hash = decode('be09b7d352120edf3955b55efbd8ff744edeaf4ce51ea6060b21bee17ee8de16', 'hex')
				where id = (select id from answer where request = 'delayed')
				returning id
				""", UUID.class);
		Workhorse node = Workhorse.builder(this.database.dataSource()).pepper(" ").build();
		node.prepareSchema();
		assertThat(node.conductor().invoke("echo", "again", InvokeOptions.dedupeKey("delayed"))).isEqualTo(job);
	}

	@Test
	void poolOfOneIsToldThatARollingUpgradeNeedsTwo() throws Exception {
		restore(ReleasedDump.VERSION_1);
		DataSource pool = this.database.newDataSource((config) -> {
			config.setMaximumPoolSize(1);
			config.setConnectionTimeout(1000);
		});
		assertThatExceptionOfType(SchemaException.class).isThrownBy(Workhorse.builder(pool).build()::prepareSchema)
			.withMessageContaining("at least two connections");
	}

	private void restore(ReleasedDump dump) throws Exception {
		this.database = dump.restore();
		this.jdbc = new JdbcTemplate(this.database.dataSource());
	}

	private void start(SchemaMode mode) {
		Workhorse node = Workhorse.builder(this.database.dataSource()).schemaMode(mode).manual().build();
		node.prepareSchema();
		node.start();
		node.stop(Duration.ofSeconds(10));
	}

	private List<String> jobs() {
		return this.jdbc.queryForList("""
				select concat_ws(' ', id, payload, state, name, value)
				from workhorse.job
				left join workhorse.job_run on job_run.job_id = job.id
				left join workhorse.checkpoint on checkpoint.job_id = job.id
				order by 1
				""", String.class);
	}

	private void assertUpgraded(ReleasedDump dump) throws IOException {
		if (schemaOfAFirstStart == null) {
			try (CoreDatabase firstStart = CoreDatabase.unused()) {
				schemaOfAFirstStart = SchemaDescription.of(firstStart.jdbc()).lines().toList();
			}
		}
		assertThat(SchemaDescription.of(this.jdbc).lines()).containsExactlyElementsOf(schemaOfAFirstStart);
		DatabaseClock.install(this.database.dataSource())
			.freezeAt(this.jdbc.queryForObject("select max(created_at) from workhorse.job", OffsetDateTime.class)
				.toInstant());
		Workhorse node = dump.builder(this.database.dataSource()).build();
		assertThat(node.queue().enqueue("echo", Map.of("name", "ready"), EnqueueOptions.idempotencyKey("ready")))
			.isEqualTo(this.jdbc.queryForObject("select id from answer where request = 'ready'", UUID.class));
	}

}
