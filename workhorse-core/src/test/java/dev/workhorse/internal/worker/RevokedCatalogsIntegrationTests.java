package dev.workhorse.internal.worker;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.worker.lease.PostgresLeases;
import dev.workhorse.internal.worker.lease.PostgresLeases.ExpiredLease;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A database user that may not look at other sessions.
 */
@Tag(Kind.SCHEMA)
class RevokedCatalogsIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestDatabase.create("core",
			(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());

	private final JdbcTemplate admin = new JdbcTemplate(this.database.dataSource());

	private final DataSource restricted = this.database
		.newDataSource((config) -> config.setConnectionInitSql("set role pg_signal_backend"));

	RevokedCatalogsIntegrationTests() {
		// a built-in role, because a new one would outlive the database
		this.admin.execute("""
				grant usage on schema workhorse to pg_signal_backend;
				grant all on all tables in schema workhorse to pg_signal_backend
				""");
	}

	@ParameterizedTest
	@ValueSource(strings = { "pg_stat_activity", "pg_stat_progress_vacuum", "pg_replication_slots", "pg_prepared_xacts",
			"function pg_stat_get_activity", "function pg_stat_get_progress_info", "function pg_get_replication_slots",
			"function pg_prepared_xact" })
	void otherIssuesAreFoundBesideALongReportWithout(String object) throws SQLException {
		this.admin.execute("revoke all on " + object + " from public");
		Jobs jobs = Workhorse.builder(this.restricted).build().jobs();
		jobs.pause("mail", new Audit("ada", "provider is down"));
		try (Connection report = this.database.newConnection(); Statement statement = report.createStatement()) {
			statement.execute("begin isolation level repeatable read; select 1");
			this.admin.execute("""
					insert into workhorse.activity (minute, queue, kind, count)
					values (date_trunc('minute', now()) - interval '20 minutes', 'default', 'attempt.succeeded', 1)
					""");
			assertThat(Workhorse.builder(this.database.dataSource()).build().jobs().issues().items())
				.extracting(Issue::kind)
				.containsExactlyInAnyOrder("paused", "vacuum");
			new TransactionTemplate(new JdbcTransactionManager(this.restricted)).executeWithoutResult((status) -> {
				assertThat(jobs.issues().items()).extracting(Issue::kind).containsExactly("paused");
				assertThat(jobs.vacuumBlocker()).isEmpty();
			});
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "pg_locks", "function pg_lock_status", "function pg_blocking_pids" })
	void handlerRollsBackForACallerThatLockedItsRunWithout(String object) {
		this.admin.execute("revoke all on " + object + " from public");
		CompletableFuture<Void> started = new CompletableFuture<>();
		CompletableFuture<Void> callerHasRun = new CompletableFuture<>();
		this.admin.execute("create table account as select 0 as balance; grant all on account to public");
		Workhorse node = Workhorse.builder(this.restricted)
			.manual()
			.handler(HandlerDefinition.of("credit", String.class, (payload, job) -> {
				new JdbcTemplate(this.restricted).update("update account set balance = 1");
				started.complete(null);
				return callerHasRun.get();
			}).inTransaction())
			.build();
		node.start();
		try {
			UUID job = node.queue().enqueue("credit", "x");
			CompletableFuture<?> attempt = CompletableFuture.supplyAsync(node::runNext);
			assertThat(started).succeedsWithin(Polling.TIMEOUT);
			new TransactionTemplate(new JdbcTransactionManager(this.database.dataSource()))
				.executeWithoutResult((status) -> {
					this.admin.queryForList("select from workhorse.job_run for update");
					callerHasRun.complete(null);
					Waits.COMMIT.skipDuring(
							() -> assertThat(this.admin.update("update account set balance = 10 where balance = 0"))
								.isOne());
				});
			assertThat(attempt).succeedsWithin(Polling.TIMEOUT);
			// the caller may still have had the run when the attempt ended
			Loops.of(node).recordResults();
			assertThat(node.jobs().find(job).orElseThrow().errors()).singleElement()
				.satisfies((entry) -> assertThat(entry.kind()).isEqualTo("attempt-released"));
		}
		finally {
			node.stop(Duration.ZERO);
		}
	}

	@Test
	void expiredLeasesAreRecoveredWithoutPgLocks() {
		this.admin.execute("revoke all on pg_locks from public");
		Workhorse node = Workhorse.builder(this.restricted).build();
		UUID job = node.queue().enqueue("lost", "x");
		this.admin.execute("""
				update workhorse.job_run
				set state = 'running', attempt = 1, worker = gen_random_uuid(), started_at = now(), lease_until = now()
				""");
		PostgresLeases leases = new PostgresLeases(new SchemaJdbc(this.restricted, "workhorse"),
				Duration.ofSeconds(30));
		try (Logs logs = new Logs()) {
			assertThat(leases.recover(leases.findExpired().stream().map(ExpiredLease::lease).toList())).hasSize(1);
			assertThat(logs.warnings()).singleElement().asString().contains("grant", "pg_locks");
		}
		assertThat(node.jobs().find(job).orElseThrow().state()).isEqualTo(JobState.READY);
	}

}
