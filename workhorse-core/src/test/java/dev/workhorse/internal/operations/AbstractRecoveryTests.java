package dev.workhorse.internal.operations;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.AfterEach;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs jobs on the test's thread against a provider that is down until the test repairs
 * it. Jobs get one attempt unless they ask for more.
 */
public abstract class AbstractRecoveryTests {

	protected static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

	protected static final Audit ADA = new Audit("ada", "provider is back");

	protected static final DeadLetterFilter ALL = DeadLetterFilter.all();

	protected final List<String> effects = new CopyOnWriteArrayList<>();

	protected final OperatorJobs jobs;

	protected final Workhorse node;

	protected volatile boolean down = true;

	protected final List<HandlerDefinition> handlers = new CopyOnWriteArrayList<>();

	private final CoreDatabase store;

	protected AbstractRecoveryTests(CoreDatabase store) {
		this.store = store;
		this.node = store.builder().manual().maxAttempts(1).handlers(() -> this.handlers).build();
		this.jobs = Internals.of(this.node).jobs();
		handle("call", (payload, job) -> call(payload));
		handle("work", (payload, job) -> effect(payload));
	}

	@AfterEach
	protected void checkAndEmptyTheStore() {
		this.node.stop(Duration.ZERO);
		try {
			this.store.checkInvariants();
		}
		finally {
			List.of("job", "job_run", "job_outcome", "job_event", "checkpoint", "job_wait", "follow_up", "event",
					"recurring_job", "job_waiter", "job_link", "link_notice", "failure_handler", "job_failure",
					"job_origin", "awaited_event", "declaration")
				.forEach((table) -> this.store.jdbc().update("delete from workhorse." + table));
		}
	}

	protected final void handle(String type, Handler<String> handler) {
		handle(HandlerDefinition.of(type, String.class, handler));
	}

	protected final void handle(HandlerDefinition handler) {
		this.handlers.add(handler);
	}

	protected final String call(String effect) {
		if (this.down) {
			throw new IllegalStateException("The provider is down");
		}
		return effect(effect);
	}

	protected final String effect(String effect) {
		this.effects.add(effect);
		return effect;
	}

	protected final UUID enqueueAndRun(String type) {
		UUID job = this.node.queue().enqueue(type, type);
		runDue();
		return job;
	}

	protected final void runDue() {
		this.node.start();
		for (int runs = 0; this.node.runNext().isPresent(); runs++) {
			assertThat(runs).isLessThan(100);
		}
	}

	protected final void advanceAndRun(Duration time) {
		this.store.clock().advance(time);
		runDue();
	}

	protected final void repairAndRun() {
		this.down = false;
		runDue();
	}

	protected final JobDetails job(UUID id) {
		return this.jobs.find(id).orElseThrow();
	}

	/**
	 * The two ways to recover dead letters.
	 */
	public enum Recovery {

		RETRY, REDRIVE;

		public UUID one(OperatorJobs jobs, UUID job) {
			String request = UUID.randomUUID().toString();
			if (this == REDRIVE) {
				return jobs.redrive(job, request, ADA).jobId();
			}
			jobs.retry(job, request, ADA);
			return job;
		}

		/**
		 * Recover all dead letters, and check that a dry run predicts their number.
		 */
		public long all(OperatorJobs jobs) {
			long predicted = all(jobs, true);
			assertThat(all(jobs, false)).as("jobs that the dry run counted").isEqualTo(predicted);
			return predicted;
		}

		private long all(OperatorJobs jobs, boolean dryRun) {
			String request = UUID.randomUUID().toString();
			return (this == RETRY) ? jobs.retryAll(ALL, request, ADA, dryRun)
					: jobs.redriveAll(ALL, request, ADA, dryRun);
		}

	}

}
