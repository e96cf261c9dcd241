package dev.workhorse.internal.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OnEachLiquibase;
import dev.workhorse.testsupport.PausingPool;
import dev.workhorse.testsupport.PausingPool.Notice;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Kills a node in the middle of an upgrade. A trigger holds its last statement, which the
 * server finishes only after the next node has begun.
 */
@Tag(Kind.SCHEMA)
@OnEachLiquibase
class KilledUpgradeIntegrationTests {

	private static final int NEXT = JobSchema.VERSION + 1;

	@AutoClose
	private final TestDatabase database = TestDatabase.create("core",
			(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	@BeforeEach
	void createTriggerFunctions() {
		this.jdbc.execute("""
				create function public.hold_row() returns trigger set lock_timeout = 0
				language plpgsql as 'begin perform pg_advisory_xact_lock(1); return new; end';
				create function public.hold_command() returns event_trigger
				language plpgsql as 'begin perform pg_advisory_xact_lock(1); end'
				""");
	}

	@Test
	void whileItTakesTheLockOfLiquibase() throws SQLException {
		this.jdbc.execute("""
				create constraint trigger hold after update on workhorse.databasechangeloglock initially deferred
				for each row when (new.locked) execute function public.hold_row()
				""");
		assertThatNextNodeFinishes();
	}

	@Test
	void betweenAChangeAndItsRecord() throws SQLException {
		this.jdbc.execute("""
				create trigger hold before insert on workhorse.databasechangelog
				for each row when (new.id = 'next-job-region') execute function public.hold_row()
				""");
		assertThatNextNodeFinishes();
	}

	@Test
	void whileItCommitsAChange() throws SQLException {
		this.jdbc.execute("""
				create constraint trigger hold after insert on workhorse.databasechangelog initially deferred
				for each row when (new.id = 'next-job-region') execute function public.hold_row()
				""");
		assertThatNextNodeFinishes();
	}

	@Test
	void afterItsIndexHasUnlockedTheTableAndBeforeTheCommit() throws SQLException {
		this.jdbc.execute("""
				create event trigger hold on ddl_command_end when tag in ('CREATE INDEX')
				execute function public.hold_command()
				""");
		assertThatNextNodeFinishes();
	}

	@Test
	void changeHasTheLimitThatEndsItIfItsNodeVanishes() {
		this.jdbc.execute("""
				create table public.limits (value text);
				create function public.note_limit() returns event_trigger language plpgsql as $$
				begin insert into public.limits values (current_setting('idle_in_transaction_session_timeout')); end $$;
				create event trigger note on ddl_command_end when tag in ('ALTER TABLE')
				execute function public.note_limit()
				""");
		upgrade();
		assertThat(this.jdbc.queryForList("select value from public.limits", String.class)).containsOnly("40s");
	}

	@ParameterizedTest
	@EnumSource
	void nodeThatPausesInAChangeFinishesTheUpgrade(Notice notice) {
		try (PausingPool pool = new PausingPool(this.database, "add column region", notice,
				() -> NodeClock.advance(Duration.ofMinutes(1)))) {
			new SchemaMigrator(pool, "workhorse", NEXT).migrate();
			assertThat(pool.hasPaused()).isTrue();
		}
		assertThat(new JobSchema(this.database.dataSource(), "workhorse").version()).isEqualTo(NEXT);
	}

	@Test
	void startNamesTheMigrationOfAVanishedNodeAndGoesOnAfterTheAdvice() throws SQLException {
		try (Logs logs = new Logs();
				Connection vanished = this.database.newConnection();
				Statement statement = vanished.createStatement()) {
			statement.execute("set application_name = 'vanished'");
			statement.execute("begin; select pg_advisory_xact_lock(cast(x'776f726b686f7273' as bigint))");
			CompletableFuture<Void> upgrade = CompletableFuture.runAsync(this::upgrade);
			String line = Polling.await("a line in the log").until(() -> {
				NodeClock.advance(Duration.ofSeconds(30));
				return logs.containing("is waiting for the migration");
			}, (lines) -> !lines.isEmpty()).get(0);
			assertThat(line).contains("application 'vanished'");
			this.jdbc.execute(line.substring(line.indexOf("select ")));
			assertThat(upgrade).succeedsWithin(Polling.TIMEOUT);
		}
	}

	@Test
	void otherInternalErrorIsNotTriedAgain() {
		this.jdbc.execute("""
				create sequence public.tries;
				create function public.fail_once() returns event_trigger
				language plpgsql as $$ begin if nextval('public.tries') = 1 then raise internal_error; end if; end $$;
				create event trigger fail on ddl_command_start when tag in ('DROP INDEX')
				execute function public.fail_once()
				""");
		assertThatExceptionOfType(SchemaException.class).isThrownBy(this::upgrade)
			.withMessageContaining("SQL state XX000");
	}

	private void assertThatNextNodeFinishes() throws SQLException {
		CompletableFuture<Void> upgrade;
		try (Connection holder = this.database.newConnection(); Statement statement = holder.createStatement()) {
			statement.execute("select pg_advisory_lock(1)");
			MigratingNode node = new MigratingNode(this.database, NEXT);
			Polling.await("the node reaching the trigger").until(() -> waitingFor("advisory") == 1);
			node.kill();
			assertThat(waitingFor("advisory")).as("statements of the killed node that go on").isOne();
			upgrade = CompletableFuture.runAsync(this::upgrade);
			Polling.await("the next node waiting, too").until(() -> upgrade.isDone() || waitingFor("%") == 2);
			statement.execute("select pg_advisory_unlock(1)");
		}
		Polling.await("the end of the upgrade").until(upgrade::isDone);
		upgrade.join();
		assertThat(new JobSchema(this.database.dataSource(), "workhorse").version()).isEqualTo(NEXT);
		assertThat(JobSchema.isTrue(this.jdbc,
				"select indisvalid from pg_index where indexrelid = 'workhorse.job_region_idx'::regclass"))
			.isTrue();
	}

	private void upgrade() {
		new SchemaMigrator(this.database.dataSource(), "workhorse", NEXT).migrate();
	}

	private int waitingFor(String kindOfLock) {
		return this.jdbc.queryForObject("""
				select count(*)
				from pg_stat_activity
				where datname = current_database() and wait_event_type = 'Lock' and wait_event like ?
				""", Integer.class, kindOfLock);
	}

}
