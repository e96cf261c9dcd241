package dev.workhorse.internal.liveness;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.recurring.RecoveredOccurrences;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.operations.Audit;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the log names the transactions that Workhorse may not end by itself.
 */
@Tag(Kind.PROCESS)
class SilentTransactionsIntegrationTests {

	private static final String HOLDS_LOCKS = "holds locks in schema 'workhorse'";

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Logs logs = new Logs();

	private final SilentTransactions transactions = new SilentTransactions(Duration.ZERO);

	private Connection connection;

	private JdbcTemplate silent;

	@BeforeEach
	void beginTransaction() throws SQLException {
		this.connection = database.database().newConnection();
		this.connection.setClientInfo("ApplicationName", "vanished");
		this.connection.setAutoCommit(false);
		this.silent = new JdbcTemplate(new SingleConnectionDataSource(this.connection, true));
	}

	@AfterEach
	void endTransaction() throws SQLException {
		this.connection.close();
	}

	@Test
	void adviceEndsTheWait() throws SQLException {
		UUID job = database.queue().enqueue("mail", "hello");
		this.silent.execute("select from workhorse.job for update");
		assertThat(awaitLines(1).get(0)).startsWith("INFO")
			.contains("session " + this.connection.unwrap(PGConnection.class).getBackendPID(), "'vanished'",
					"Workers skip");
		CompletableFuture<?> cancel = CompletableFuture
			.runAsync(() -> database.jobs().cancel(job, new Audit("anna", "not needed")));
		String line = awaitLines(2).get(1);
		assertThat(line).startsWith("WARN").contains("'vanished'", "Other sessions wait");
		this.transactions.log(database.jdbc());
		assertThat(lines()).hasSize(2);
		database.jdbc().execute(line.substring(line.indexOf("select ")));
		assertThat(cancel).succeedsWithin(Polling.TIMEOUT);
	}

	@Test
	void readerCountsOnlyIfASessionWaitsForIt() {
		this.silent.execute("select from workhorse.job_run");
		assertThatNothingIsLogged();
		CompletableFuture<?> vacuum = CompletableFuture
			.runAsync(() -> database.jdbc().execute("begin; lock table workhorse.job_run; commit"));
		assertThat(awaitLines(1).get(0)).startsWith("WARN");
		this.silent.execute("rollback");
		assertThat(vacuum).succeedsWithin(Polling.TIMEOUT);
	}

	@Test
	void namedLocksOfTheStoreCount() throws SQLException {
		SchemaJdbc jdbc = new SchemaJdbc(this.silent.getDataSource(), "workhorse");
		List<Runnable> locks = List.of(() -> jdbc.takeSharedLock("maintenance"), () -> jdbc.tryLock("statistics"),
				() -> RecoveredOccurrences.preventUnblocking(jdbc));
		for (int i = 0; i < locks.size(); i++) {
			locks.get(i).run();
			awaitLines(i + 1);
			this.connection.rollback();
		}
	}

	@Test
	void transactionOfAHandlerDoesNotCount() {
		this.silent.execute("select pg_advisory_xact_lock_shared(workhorse.attempt_mark(gen_random_uuid(), 1))");
		this.silent.execute("select from workhorse.job for update");
		assertThatNothingIsLogged();
	}

	@Test
	void transactionOnTheApplicationsTablesDoesNotCount() {
		this.silent.execute("create table public.unrelated (id integer); select pg_advisory_xact_lock(7)");
		assertThatNothingIsLogged();
	}

	@Test
	void shortSilenceDoesNotCount() {
		this.silent.execute("select from workhorse.job for update");
		awaitSilence();
		new SilentTransactions(Duration.ofHours(1)).log(database.jdbc());
		assertThat(lines()).isEmpty();
	}

	private void assertThatNothingIsLogged() {
		awaitSilence();
		this.transactions.log(database.jdbc());
		assertThat(lines()).isEmpty();
	}

	private void awaitSilence() {
		Polling.await("a silent transaction").until(() -> {
			try (Connection asking = database.dataSource().getConnection()) {
				return ServerSessions.query(asking, this.transactions.parameters()).anySilent();
			}
		});
	}

	private List<String> awaitLines(int count) {
		return Polling.await("a line in the log").until(() -> {
			this.transactions.log(database.jdbc());
			return lines();
		}, (lines) -> lines.size() == count);
	}

	private List<String> lines() {
		return this.logs.containing(HOLDS_LOCKS).stream().filter((line) -> line.contains("'vanished'")).toList();
	}

}
