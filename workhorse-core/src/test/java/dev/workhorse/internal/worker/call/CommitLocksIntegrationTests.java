package dev.workhorse.internal.worker.call;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.Waits;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that commits of handlers and cancellations never deadlock a caller. */
@Tag(Kind.EXHAUSTIVE)
class CommitLocksIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final CountDownLatch started = new CountDownLatch(1);

	private final CountDownLatch callerHasRun = new CountDownLatch(1);

	@Test
	void batchLocksNoRunWhileACallerHasLockedOneOfThem() {
		List<UUID> jobs = List.of(invoke("batch", "a"), invoke("batch", "b"));
		CompletableFuture<Void> batchAsksWhoWaits = new CompletableFuture<>();
		CompletableFuture<Void> callerHasBoth = new CompletableFuture<>();
		DataSource observed = StatementCounter.on(database.dataSource(), (sql) -> {
			if (sql.contains("pg_blocking_pids")) {
				batchAsksWhoWaits.complete(null);
				callerHasBoth.join();
			}
		}).dataSource();
		start(observed, HandlerDefinition.ofBatch("batch", String.class, 2, (items) -> awaitCaller()));
		try {
			database.transaction().executeWithoutResult((status) -> {
				database.jdbc().execute("set local lock_timeout = '10s'");
				invoke("batch", "a");
				this.callerHasRun.countDown();
				Waits.COMMIT.skipUntil(batchAsksWhoWaits::isDone);
				assertThat(batchAsksWhoWaits).succeedsWithin(Polling.TIMEOUT);
				invoke("batch", "b");
			});
		}
		finally {
			callerHasBoth.complete(null);
		}
		jobs.forEach((job) -> assertThat(this.nodes.await(job, JobState.SUCCEEDED).errors()).isEmpty());
	}

	@Test
	void handlerRollsBackForACallerThatLockedItsRunAndWaitsForItsRow() {
		database.jdbc().execute("create table account as select 0 as balance");
		UUID job = invoke("single", "c");
		start(HandlerDefinition.of("single", String.class, (payload, context) -> {
			database.jdbc().update("update account set balance = balance + 1");
			awaitCaller();
			return null;
		}));
		database.transaction().executeWithoutResult((status) -> {
			invoke("single", "c");
			this.callerHasRun.countDown();
			Waits.COMMIT.skipDuring(() -> database.jdbc().update("update account set balance = balance + 10"));
		});
		assertThat(this.nodes.await(job, JobState.SUCCEEDED).errors()).singleElement()
			.satisfies((entry) -> assertThat(entry.kind()).isEqualTo("attempt-released"));
		Polling.await("the follow-up has run")
			.until(() -> database.jdbc().queryForObject("select balance = 12 from account", Boolean.class));
	}

	@Test
	void cancellingAFollowUpLocksTheStartedJobBeforeItsRun() {
		UUID running = invoke("cancelled", "d");
		start(HandlerDefinition.of("cancelled", String.class, (payload, context) -> {
			awaitCaller();
			return null;
		}));
		UUID followUp = invoke("cancelled", "d");
		Audit audit = new Audit("operator", "test");
		CompletableFuture<?> cancelled = database.transaction().execute((status) -> {
			database.jdbc().queryForList("select from workhorse.job where id = ? for no key update", running);
			CompletableFuture<?> call = CompletableFuture.supplyAsync(() -> database.jobs().cancel(followUp, audit));
			database.awaitLockWaiters(1);
			database.jobs().cancel(running, audit);
			return call;
		});
		assertThat(cancelled).succeedsWithin(Polling.TIMEOUT);
		this.callerHasRun.countDown();
	}

	private void start(HandlerDefinition handler) {
		start(database.dataSource(), handler);
	}

	private void start(DataSource dataSource, HandlerDefinition handler) {
		this.nodes.start(dataSource, (node) -> node.lease(Duration.ofMinutes(1)).handler(handler.inTransaction()));
		Polling.await("the handler runs").until(() -> this.started.getCount() == 0);
	}

	private void awaitCaller() throws InterruptedException {
		this.started.countDown();
		this.callerHasRun.await();
	}

	private static UUID invoke(String type, String key) {
		return database.conductor().invoke(type, key, InvokeOptions.latest(key));
	}

}
