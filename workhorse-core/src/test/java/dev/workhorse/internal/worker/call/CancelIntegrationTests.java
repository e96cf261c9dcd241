package dev.workhorse.internal.worker.call;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Cancelling a job whose handler is running.
 */
class CancelIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final Jobs jobs = database.jobs();

	private final CountDownLatch begun = new CountDownLatch(1);

	@Test
	void handlerThatGivesUpEndsItsJobAsCancelledWithTheFirstReason() throws Exception {
		UUID job = run("gives-up", (payload, context) -> {
			awaitCancellation(context);
			throw new IllegalStateException("gave up");
		});
		assertThat(this.jobs.cancel(job, new Audit("ada", "first reason"))).isEqualTo(CancelOutcome.REQUESTED);
		assertThat(this.jobs.cancel(job, new Audit("bob", "second reason"))).isEqualTo(CancelOutcome.REQUESTED);
		this.nodes.await(job, JobState.CANCELLED);
		assertThat(outcomeError(job)).contains("ada", "first reason").doesNotContain("second");
		assertThat(database.jdbc()
			.queryForList("select kind from workhorse.job_event where job_id = ? order by id", String.class, job))
			.containsExactly("cancel-requested", "cancelled");
		assertThat(this.jobs.cancel(job, new Audit("eve", "too late"))).isEqualTo(CancelOutcome.ALREADY_FINISHED);
	}

	@Test
	void handlerThatReturnsBecauseOfItsCancellationHasNotSucceeded() throws Exception {
		UUID job = run("returns", (payload, context) -> {
			awaitCancellation(context);
			return "done";
		});
		this.jobs.cancel(job, new Audit("ada", "reason"));
		this.nodes.await(job, JobState.CANCELLED);
	}

	@Test
	void handlerThatReturnsAtAnInterruptHasNotSucceeded() throws Exception {
		UUID job = run("returns-interrupted", (payload, context) -> {
			try {
				new CountDownLatch(1).await();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			return "half";
		});
		this.jobs.cancelAndInterrupt(job, new Audit("ada", "reason"));
		this.nodes.await(job, JobState.CANCELLED);
	}

	@Test
	void handlerThatFinishesWithoutAskingHasSucceeded() throws Exception {
		UUID job = run("never-asks", (payload, context) -> {
			Polling.await("the node knows").until(Attempt.of(context)::isCancelled);
			return "done";
		});
		this.jobs.cancel(job, new Audit("ada", "reason"));
		this.nodes.await(job, JobState.SUCCEEDED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void interruptReachesAHandlerThatWaits(boolean cancelledBefore) throws Exception {
		CountDownLatch told = new CountDownLatch(1);
		UUID job = run("interrupted-" + cancelledBefore, (payload, context) -> {
			if (cancelledBefore) {
				awaitCancellation(context);
				told.countDown();
			}
			new CountDownLatch(1).await();
			return null;
		});
		if (cancelledBefore) {
			this.jobs.cancel(job, new Audit("ada", "a mistake"));
			told.await();
		}
		this.jobs.cancelAndInterrupt(job, new Audit("ada", "reason"));
		this.nodes.await(job, JobState.CANCELLED);
	}

	@Test
	void cancelledHandlerIsNotRetried() throws Exception {
		UUID job = run("no-retry", (payload, context) -> {
			awaitCancellation(context);
			throw new IllegalStateException("would be retried");
		});
		this.jobs.cancel(job, new Audit("ada", "reason"));
		assertThat(this.nodes.await(job, JobState.CANCELLED).attempt()).isOne();
	}

	@Test
	void cancellationInARolledBackTransactionHasNoEffect() throws Exception {
		CountDownLatch goOn = new CountDownLatch(1);
		UUID job = run("rolled-back", (payload, context) -> {
			goOn.await();
			throw new IllegalStateException("first attempt");
		});
		database.transaction().executeWithoutResult((status) -> {
			this.jobs.cancel(job, new Audit("ada", "mistake"));
			status.setRollbackOnly();
		});
		goOn.countDown();
		Polling.await("the attempt has ended").until(() -> this.nodes.job(job).state() != JobState.RUNNING);
		assertThat(this.nodes.job(job).state()).isEqualTo(JobState.SCHEDULED);
	}

	@Test
	void jobWhoseNodeDiedBeforeItCouldGiveUpIsCancelledByTheOneThatTakesOver() {
		UUID job = database.queue().enqueue("orphan", "x");
		database.jdbc().update("""
				update workhorse.job_run
				set state = 'running', attempt = 1, fence = 1, worker = gen_random_uuid(), started_at = now(),
				    lease_until = now() - interval '1 s'
				where job_id = ?
				""", job);
		assertThat(this.jobs.cancel(job, new Audit("ada", "dead node"))).isEqualTo(CancelOutcome.REQUESTED);
		this.nodes
			.start((node) -> node.handler(HandlerDefinition.of("orphan", String.class, (payload, context) -> "ran")));
		this.nodes.await(job, JobState.CANCELLED);
		assertThat(outcomeError(job)).contains("dead node");
	}

	private UUID run(String type, Handler<String> handler) throws InterruptedException {
		this.nodes.start((node) -> node.handler(HandlerDefinition.of(type, String.class, (payload, context) -> {
			this.begun.countDown();
			return handler.handle(payload, context);
		})));
		UUID job = database.queue()
			.enqueue(type, "x", EnqueueOptions.defaults().retryPolicy(RetryPolicy.fixed(Duration.ofHours(1))));
		this.begun.await();
		return job;
	}

	private static void awaitCancellation(JobContext context) {
		Polling.await("cancellation is known").until(context::isCancelled);
	}

	private static String outcomeError(UUID job) {
		return database.jdbc()
			.queryForObject("select error::text from workhorse.job_outcome where job_id = ?", String.class, job);
	}

}
