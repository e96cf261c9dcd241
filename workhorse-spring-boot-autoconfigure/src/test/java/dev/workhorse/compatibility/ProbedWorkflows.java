package dev.workhorse.compatibility;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import dev.workhorse.handler.KeepLog;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.workflow.AwaitTimeoutException;
import dev.workhorse.workflow.SignalOptions;
import dev.workhorse.workflow.Workflows;

import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The part of {@link ProbedApplication} with signals, dependencies, groups, batches and
 * incidents. The released lists contain its names and results, so only add to what it
 * does.
 */
class ProbedWorkflows {

	private static final Duration DAY = Duration.ofDays(1);

	private final CompletableFuture<Void> finish = new CompletableFuture<>();

	private final CountDownLatch stubbornStarted = new CountDownLatch(1);

	private final Map<String, UUID> ids = new TreeMap<>();

	private final Workhorse workhorse;

	ProbedWorkflows(Workhorse workhorse) {
		this.workhorse = workhorse;
	}

	/**
	 * Create the jobs and wait until they are at rest.
	 * @return their ids by name
	 */
	Map<String, UUID> createJobs() {
		createSignals();
		createLinks();
		createIncidents();
		createFailures();
		add("backlog", JobState.READY, "good", EnqueueOptions.defaults().concurrencyKey("acme").queue("unserved"));
		add("keyed", JobState.SCHEDULED, "good", EnqueueOptions.defaults().concurrencyKey("acme").delay(DAY));
		return this.ids;
	}

	private void createSignals() {
		Workflows workflows = this.workhorse.workflows();
		UUID approval = add("approval", JobState.WAITING, "approval", EnqueueOptions.defaults());
		SignalOptions keyed = SignalOptions.idempotencyKey("note");
		workflows.signal(approval, "note", 1, keyed);
		workflows.signal(approval, "note", 1, keyed);
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> workflows.signal(approval, "note", 2, keyed));
		assertThatExceptionOfType(AwaitTimeoutException.class)
			.isThrownBy(() -> workflows.await(approval, String.class, Duration.ofMillis(1)));
		UUID share = this.workhorse.queue().enqueue("share", 1);
		workflows.signal(share, "share", Map.of("percent", 150), SignalOptions.defaults().discardIfUnreadable());
		workflows.signal(share, "share", new Share(50));
		add("share", JobState.SUCCEEDED, share);
		add("listening", JobState.WAITING, "listening", EnqueueOptions.defaults());
	}

	private void createLinks() {
		Workflows workflows = this.workhorse.workflows();
		EnqueueRequest callback = new EnqueueRequest("good", 1);
		UUID done = workflows
			.enqueueGroup(callback, List.of(new EnqueueRequest("batch", 1), new EnqueueRequest("batch", 2)))
			.jobId();
		workflows.await(done, String.class, ProbedApplication.PATIENCE);
		this.ids.put("done", done);
		EnqueueRequest member = new EnqueueRequest("unhandled", 1, EnqueueOptions.defaults().queue("members"));
		UUID group = workflows.enqueueGroup(callback, List.of(member)).jobId();
		this.ids.put("group", group);
		add("dependent", JobState.WAITING, "good", EnqueueOptions.defaults().after(group).afterEnd(done));
	}

	private void createIncidents() {
		add("retrying", JobState.SCHEDULED, "logging", EnqueueOptions.defaults().retryPolicy(RetryPolicy.fixed(DAY)));
		add("dead", JobState.FAILED, "logging", EnqueueOptions.defaults().maxAttempts(1));
		UUID parent = add("parent", JobState.WAITING, "parent", EnqueueOptions.defaults());
		Polling.await("a failed child")
			.until(() -> this.workhorse.jobs()
				.diagnose(parent)
				.orElseThrow()
				.childCounts()
				.getOrDefault(JobState.FAILED, 0L) == 1);
		this.ids.put("lingering", this.workhorse.conductor().invoke("stubborn", 1, InvokeOptions.dedupeKey("one")));
		Polling.await("the handler").until(() -> this.stubbornStarted.getCount() == 0);
		add("successor", JobState.RUNNING,
				this.workhorse.conductor().invoke("stubborn", 2, InvokeOptions.dedupeKey("one")));
		Polling.await("a lingering handler").until(() -> !this.workhorse.jobs().lingeringHandlers().isEmpty());
	}

	private void createFailures() {
		UUID letter = add("compensated", JobState.FAILED, "undone", EnqueueOptions.defaults());
		add("failure", JobState.SUCCEEDED, this.workhorse.jobs().find(letter).orElseThrow().failureJob());
	}

	private UUID add(String name, JobState state, String type, EnqueueOptions options) {
		return add(name, state, this.workhorse.queue().enqueue(type, Map.of("name", name), options));
	}

	private UUID add(String name, JobState state, UUID id) {
		Polling.await(name).until(() -> this.workhorse.jobs().find(id).orElseThrow().state() == state);
		this.ids.put(name, id);
		return id;
	}

	void finishHandlers() {
		this.finish.complete(null);
	}

	@JobHandler("approval")
	void approval(JobContext job) {
		job.progress(50);
		job.awaitSignal("decision", Boolean.class, DAY);
	}

	@JobHandler("share")
	void share(JobContext job) {
		job.awaitSignal("share", Share.class, DAY);
	}

	@JobHandler("startable")
	int startable(Share share) {
		return share.percent();
	}

	@JobHandler("listening")
	void listening(JobContext job) {
		job.awaitEvent("payment", EventMatch.of("paid").where("/order", 7), Object.class);
	}

	@JobHandler(value = "batch", batch = 2)
	void batch(List<JobItem<Integer>> items) {
		items.forEach((item) -> item.succeed(item.payload()));
	}

	@JobHandler(value = "logging", keepLog = KeepLog.ALWAYS)
	void logging(JobContext job) {
		job.log("Calling the bank");
		throw new IllegalStateException("The bank is closed", new IOException("Connection refused"));
	}

	@JobHandler("parent")
	void parent(JobContext job) {
		job.invokeChild("child", "logging", 1, ChildOptions.defaults().maxAttempts(1));
		job.sleep("rest", DAY);
	}

	@JobHandler(value = "undone", maxAttempts = 1)
	void undone() {
		throw new IllegalStateException("Declined");
	}

	@JobFailureHandler("undone")
	void undo(JobFailure failure) {
		failure.compensated();
	}

	@JobHandler("stubborn")
	void stubborn() {
		this.stubbornStarted.countDown();
		this.finish.join();
	}

	record Share(int percent) {

		Share {
			Assert.isTrue(percent <= 100, "'percent' must be at most 100");
		}

	}

}
