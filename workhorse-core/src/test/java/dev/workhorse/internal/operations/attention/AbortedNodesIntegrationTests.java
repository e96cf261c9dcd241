package dev.workhorse.internal.operations.attention;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.LingeringHandler;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.lease.Heartbeat;
import dev.workhorse.internal.worker.recording.ResultRecorder;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.workflow.SignalOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.DataAccessException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What an abort means for the handler's node: its slots, its prefetched jobs and its
 * circuit breaker.
 */
@Tag(Kind.EXHAUSTIVE)
class AbortedNodesIntegrationTests extends AbstractProviderTests {

	/** A lease whose second heartbeat comes later than a test is patient. */
	private static final Duration NO_HEARTBEAT = Duration.ofMinutes(30);

	private static final String END_LOCK_WAITERS = """
			select pg_terminate_backend(pid) from pg_stat_activity
			where datname = current_database() and wait_event = 'advisory'""";

	@ParameterizedTest
	@ValueSource(strings = { "stopped", "timed-out", "lease-lost" })
	void handlerCanBeReleasedAfterItsNodeHasCountedAsDead(String cause) {
		start(1, this.mail.executionTimeout(Duration.ofHours(1)));
		UUID id = hang(1, enqueue(1)).get(0);
		switch (cause) {
			case "stopped" -> abort(id);
			case "timed-out" -> node().advance(Duration.ofHours(1));
			default -> this.database.jdbc().update("""
					update workhorse.job_run
					set state = 'ready', fence = fence + 1, worker = null, started_at = null, lease_until = null""");
		}
		this.fleet.work();
		forgetLingeringHandlers();
		this.provider.recover();
		UUID next = enqueue(1).get(0);

		assertThat(this.jobs.lingeringHandlers()).extracting(LingeringHandler::cause).containsExactly(cause);
		releaseAll();

		this.fleet.workUntil(() -> this.jobs.find(next).orElseThrow().state() == JobState.SUCCEEDED);
	}

	@Test
	void releasedHandlerStaysReleasedAndIsForgottenWhenItReturns() throws IOException {
		start(1, this.mail);
		abort(hang(1, enqueue(1)).get(0));
		this.provider.recover();
		releaseAll();

		forgetLingeringHandlers();

		assertThat(this.jobs.lingeringHandlers()).isEmpty();
		assertThat(kinds()).contains("released-handler");
		this.provider.close();
		Polling.await().until(() -> this.database.count("lingering_handler") == 0);
	}

	@Test
	void uncommittedReleaseDoesNotBlockTheHeartbeat() {
		start(1, this.mail);
		UUID id = hang(1, enqueue(1)).get(0);
		abort(id);

		this.database.transaction().executeWithoutResult((status) -> {
			assertThat(this.jobs.releaseLingeringHandlers(id, ADA)).isTrue();
			node().heartbeat();
		});

		assertThat(node().loop(Heartbeat.class).isFailing()).isFalse();
	}

	@Test
	void handlerWhoseJobWasDeletedIsNotListed() {
		start(1, this.mail);
		hang(1, enqueue(1));

		this.database.jdbc().execute("delete from workhorse.job_run; delete from workhorse.job");
		node().heartbeat();

		assertThat(node().parts().owned().lingering().stillRunning()).hasSize(1);
		assertThat(this.database.count("lingering_handler")).isZero();
	}

	// As another node does while this one is cut off.
	private void forgetLingeringHandlers() {
		this.database.jdbc().update("delete from workhorse.lingering_handler");
		node().heartbeat();
	}

	@ParameterizedTest
	@CsvSource({ "true, true", "false, true", "false, false" })
	void abortReachesAPrefetchedJobBeforeItsNextEffect(boolean paused, boolean sameNode) throws IOException {
		start((node) -> node.workOn("default", 1).lease(NO_HEARTBEAT), handler("mail", (value, job) -> {
			try {
				send(value);
			}
			catch (IOException ex) {
				job.effect("charge", Boolean.class, () -> this.begun.add("charged after the abort"));
			}
			return value;
		}));
		Workhorse worker = this.fleet.nodes().get(0);
		Jobs operator = ((sameNode) ? worker
				: this.fleet.start(this.database.builder().workOn("other", 1).handler(working("other"))))
			.jobs();
		Polling.await("notifications").until(() -> Internals.of(worker).workerStatus().listening());
		hang(1, enqueue(1));
		this.database.jdbc().update("update workhorse.job_run set ahead = true");

		if (paused) {
			operator.pause("default", ADA);
		}
		UUID abort = operator.prepareBulk(BulkAction.abort(), JobSearch.all()).id();

		assertThat(operator.completeBulk(abort, ADA).applied()).isOne();
		Polling.await("the node").until(() -> node().parts().owned().all().isEmpty());
		this.provider.close();
		Polling.await().until(() -> this.jobs.lingeringHandlers().isEmpty());
		assertThat(this.begun).containsOnly("m0");
	}

	@ParameterizedTest
	@CsvSource({ "true, false", "true, true", "false, false" })
	void endOfASessionCountsForTheBreakerUnlessAnAbortCausedIt(boolean aborted, boolean hidesCause)
			throws SQLException {
		startWithBreaker(handler("mail", (value, job) -> this.fleet.blockIn(() -> {
			try {
				return this.database.jdbc().queryForList("select pg_advisory_xact_lock(7)").size();
			}
			catch (DataAccessException ex) {
				throw (hidesCause) ? new IllegalStateException("Could not book") : ex;
			}
		})).inTransaction());
		try (Connection analyst = this.database.database().newConnection();
				Statement lock = analyst.createStatement()) {
			lock.execute("select pg_advisory_lock(7)");
			List<UUID> ids = enqueue(3);
			this.fleet.work();
			this.database.awaitLockWaiters(3);
			List<Attempt> attempts = node().parts().owned().all();

			if (aborted) {
				assertThat(apply(BulkAction.abort(), ids).applied()).isEqualTo(3);
			}
			else {
				lock.execute(END_LOCK_WAITERS);
			}

			assertThat(breakerIsClosedAfter(attempts)).isEqualTo(aborted);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "checkpoint", "child", "event" })
	void abortOfAHandlersOwnTransactionWithAStepIsNoFailure(String step) throws SQLException {
		startWithBreaker(handler("mail", (value, job) -> {
			job.checkpoint("load", Integer.class, () -> 1);
			return this.fleet.blockIn(() -> this.database.transaction().execute((status) -> {
				switch (step) {
					case "checkpoint" -> job.checkpoint("render", Integer.class, () -> 1);
					case "child" -> job.invokeChild("render", "render", value);
					default -> job.emit("rendered", value);
				}
				return this.database.jdbc().queryForList("select pg_advisory_xact_lock(7)").size();
			}));
		}));
		assertThat(breakerIsClosedAfterAbortingLockWaiters()).isTrue();
	}

	@Test
	void abortOfAHandlersOwnTransactionAfterAnEventWaitIsNoFailure() throws SQLException {
		startWithBreaker(handler("mail", (value, job) -> {
			job.checkpoint("load", Integer.class, () -> 1);
			this.web.workflows().signal(job.jobId(), "approval", value, SignalOptions.idempotencyKey("once"));
			return this.fleet.blockIn(() -> this.database.transaction().execute((status) -> {
				job.awaitSignal("approval", String.class, Duration.ofHours(1));
				return this.database.jdbc().queryForList("select pg_advisory_xact_lock(7)").size();
			}));
		}));
		assertThat(breakerIsClosedAfterAbortingLockWaiters()).isTrue();
	}

	@Test
	void lostSessionWithoutAStoredValueOpensTheBreakerBeforeItsResultIsRecorded() throws SQLException {
		startWithBreaker(handler("mail",
				(value, job) -> this.fleet.blockIn(() -> this.database.transaction().execute((status) -> {
					job.emit("rendered", value);
					return this.database.jdbc().queryForList("select pg_advisory_xact_lock(7)").size();
				}))));
		try (Connection analyst = this.database.database().newConnection();
				Statement lock = analyst.createStatement()) {
			lock.execute("select pg_advisory_lock(7)");
			enqueue(3);
			this.fleet.work();
			this.database.awaitLockWaiters(3);
			this.fleet.kill(ResultRecorder.class);

			lock.execute(END_LOCK_WAITERS);

			Polling.await("the breaker to open")
				.until(() -> !node().parts().pauses().breaker("default").isFullyClosed());
		}
	}

	@Test
	void abortOfAFailureHandlersOwnTransactionWithACompensationIsNoFailure() throws SQLException {
		HandlerDefinition refund = handler("mail", (value, job) -> {
			job.checkpoint("load", Integer.class, () -> 1);
			return this.fleet.blockIn(() -> this.database.transaction().execute((status) -> {
				job.failure().compensated();
				return this.database.jdbc().queryForList("select pg_advisory_xact_lock(7)").size();
			}));
		}).asFailureHandler();
		start((node) -> withBreaker(node).handler(refund), handler("mail", (value, job) -> {
			throw new PermanentFailureException("No such address");
		}));
		assertThat(breakerIsClosedAfterAbortingLockWaiters()).isTrue();
	}

	private boolean breakerIsClosedAfterAbortingLockWaiters() throws SQLException {
		try (Connection analyst = this.database.database().newConnection();
				Statement lock = analyst.createStatement()) {
			lock.execute("select pg_advisory_lock(7)");
			enqueue(3);
			this.fleet.work();
			this.database.awaitLockWaiters(3);
			// Failure jobs may have been prefetched. The web node is not started, so it
			// cannot ask the worker to store that they have begun.
			node().heartbeat();
			List<Attempt> attempts = node().parts().owned().all();
			List<UUID> ids = attempts.stream().map(Attempt::jobId).toList();

			assertThat(apply(BulkAction.abort(), ids).applied()).isEqualTo(3);

			return breakerIsClosedAfter(attempts);
		}
	}

	@Test
	void stepThatIsRefusedAfterAnAbortIsNoFailure() {
		CountDownLatch answer = new CountDownLatch(1);
		startWithBreaker(handler("mail", (value, job) -> {
			this.fleet.blockIn(() -> this.begun.add(value) && answer.await(10, TimeUnit.MINUTES));
			job.checkpoint("render", Integer.class, () -> 1);
			return send(value);
		}));
		List<UUID> ids = enqueue(3);
		this.fleet.workUntil(() -> this.begun.size() == 3);
		List<Attempt> attempts = node().parts().owned().all();

		apply(BulkAction.abort(), ids);
		answer.countDown();

		assertThat(breakerIsClosedAfter(attempts)).isTrue();
	}

	private void startWithBreaker(HandlerDefinition handler) {
		start(this::withBreaker, handler);
	}

	private WorkhorseBuilder withBreaker(WorkhorseBuilder node) {
		return node.workOn("default", 3).lease(NO_HEARTBEAT).pauseAfterFailures("default", 3);
	}

	private boolean breakerIsClosedAfter(List<Attempt> attempts) {
		Polling.await().until(() -> attempts.stream().allMatch((attempt) -> attempt.ownership().isRecordedOrLost()));
		node().recordResults();
		node().dispatch();
		node().poll();
		return node().parts().pauses().breaker("default").isFullyClosed();
	}

	private Loops node() {
		return Loops.of(this.fleet.nodes().get(0));
	}

}
