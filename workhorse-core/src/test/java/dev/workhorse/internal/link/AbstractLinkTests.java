package dev.workhorse.internal.link;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.OperatorWorkflows;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import org.junit.jupiter.api.AfterEach;

import static org.assertj.core.api.Assertions.assertThat;

/** A node that runs jobs on the test's thread, under a clock that stands still. */
abstract class AbstractLinkTests {

	static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

	static final Audit AUDIT = new Audit("operator", "test");

	static final EnqueueOptions.Schedulable NOW = EnqueueOptions.defaults();

	static final EnqueueOptions.Schedulable LATER = NOW.delay(Duration.ofHours(1));

	/** The payloads of the jobs that succeeded. */
	final List<String> ran = new CopyOnWriteArrayList<>();

	/** The payloads for which the handler throws. */
	final Set<String> broken = ConcurrentHashMap.newKeySet();

	final Workhorse node;

	final Queue queue;

	final OperatorWorkflows workflows;

	final OperatorJobs jobs;

	private final CoreDatabase store;

	AbstractLinkTests(CoreDatabase store) {
		this.store = store;
		this.node = builder().manual().workOn("ordered", 1).ordered("ordered").build();
		this.node.start();
		this.queue = this.node.queue();
		this.workflows = Internals.of(this.node).workflows();
		this.jobs = Internals.of(this.node).jobs();
	}

	final WorkhorseBuilder builder() {
		return this.store.builder()
			.maxAttempts(1)
			.retryPolicy(RetryPolicy.fixed(Duration.ofHours(1)))
			.handler(HandlerDefinition.of("work", String.class, (payload, job) -> work(payload)))
			.handler(HandlerDefinition.of("postpone", Integer.class, (seconds, job) -> {
				throw RetryLaterException.withoutAttempt("Not yet", Duration.ofSeconds(seconds));
			}))
			.handler(HandlerDefinition.of("delegate", String.class, (payload, job) -> {
				job.invokeChild("child", "work", payload, ChildOptions.defaults().cancelWithParent());
				return job.awaitChild("child", String.class);
			}))
			.handler(
					HandlerDefinition.of("join", String.class, (payload, job) -> work(payload + results(job.jobId()))));
	}

	final String work(String payload) {
		if (this.broken.contains(payload)) {
			throw new IllegalStateException(payload + " is broken");
		}
		this.ran.add(payload);
		return payload;
	}

	private List<String> results(UUID jobId) {
		return this.workflows.prerequisites(jobId)
			.map((job) -> (job.state() == JobState.SUCCEEDED) ? job.result(String.class) : String.valueOf(job.state()))
			.toList();
	}

	@AfterEach
	void checkAndEmptyTheStore() {
		this.node.stop(Duration.ZERO);
		try {
			this.store.checkInvariants();
		}
		finally {
			List.of("job_waiter", "job_link", "job", "job_run", "job_outcome", "job_event", "follow_up", "link_notice",
					"worker", "queue_control", "checkpoint", "job_wait", "failure_handler", "job_failure")
				.forEach((table) -> this.store.jdbc().update("delete from workhorse." + table));
		}
	}

	final UUID enqueue(String payload, EnqueueOptions options) {
		return this.queue.enqueue("work", payload, options);
	}

	final UUID enqueueBroken(String payload) {
		this.broken.add(payload);
		return enqueue(payload, NOW);
	}

	final EnqueueResult group(EnqueueOptions options, EnqueueRequest... members) {
		return this.workflows.enqueueGroup(new EnqueueRequest("join", "done", options), List.of(members));
	}

	static EnqueueRequest request(Object payload, EnqueueOptions options) {
		return new EnqueueRequest("work", payload, options);
	}

	static EnqueueOptions.Schedulable key(String key) {
		return EnqueueOptions.idempotencyKey(key);
	}

	final void runDue() {
		for (int runs = 0; this.node.runNext().isPresent(); runs++) {
			assertThat(runs).isLessThan(100);
		}
	}

	final void runLater() {
		this.store.clock().advance(Duration.ofHours(1));
		runDue();
	}

	final JobState state(UUID jobId) {
		return this.jobs.find(jobId).orElseThrow().state();
	}

	/** Remove all that may be removed, except dead letters. */
	final void applyRetention() {
		this.store.clock().advance(Duration.ofSeconds(1));
		RetentionSettings settings = new RetentionSettings(Duration.ZERO, Duration.ofDays(1), Duration.ZERO,
				Duration.ofDays(1), Duration.ofDays(1));
		new Maintenance(this.store.dataSource(), "workhorse", settings).run();
	}

}
