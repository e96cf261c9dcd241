package dev.workhorse.growth;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Throttle;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.OperatorWorkflows;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.LiveKey;
import dev.workhorse.operations.Page;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.SearchStep;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The calls that an application makes for one business id. They check their answers,
 * since a call that finds nothing is cheap. {@code performance.md} names those that are
 * missing here because their cost grows.
 */
final class WebRequestCalls {

	private static final Audit AUDIT = new Audit("ada", "Asked for by the customer");

	private static final Duration DAY = Duration.ofDays(1);

	private static final String WORK = "work";

	private final Workhorse node;

	private final OperatorJobs jobs;

	private final String id;

	private final BiConsumer<String, Runnable> meter;

	private final EnqueueOptions.Schedulable tagged;

	private final JobFilter byTag;

	WebRequestCalls(Workhorse node, String id, BiConsumer<String, Runnable> meter) {
		this.node = node;
		this.jobs = Internals.of(node).jobs();
		this.id = id;
		this.meter = meter;
		this.tagged = EnqueueOptions.defaults().tags(id).concurrencyKey(id).priority(1);
		this.byTag = JobFilter.all().tagged(id);
	}

	static String handle(String payload, JobContext job) {
		if (payload.equals("fail")) {
			throw new PermanentFailureException("Declined");
		}
		return job.checkpoint("step", String.class, () -> payload);
	}

	void makeAll() {
		byTag();
		recoveries();
		byQueueKey();
		byConductorKey();
		byJobId();
		workflows();
		schedules();
		pauses();
	}

	private void byTag() {
		UUID scheduled = schedule();
		UUID succeeded = run("");
		UUID failed = run("fail");
		findByTag(this.byTag, failed, succeeded, scheduled);
		findByTag(this.byTag.in(JobState.SCHEDULED), scheduled);
		findByTag(this.byTag.in(JobState.SUCCEEDED), succeeded);
		findByTag(this.byTag.in(JobState.FAILED), failed);
		findByTag(this.byTag.in(JobState.RUNNING));
		call("count by tag", () -> this.jobs.catalog().count(SearchCriteria.of(JobSearch.of(this.byTag))));
		changeByTag(BulkAction.rescheduleTo(Instant.now().plus(DAY).plus(DAY)));
		changeByTag(BulkAction.runNow());
		changeByTag(BulkAction.cancel());
		changeByTag(BulkAction.retry());
		this.node.runNext();
		changeByTag(BulkAction.redrive());
		this.node.runNext();
		changeByTag(BulkAction.dismiss());
		schedule();
		changeByTag(BulkAction.purge());
	}

	private void findByTag(JobFilter filter, UUID... expected) {
		Page<JobSummary> page = call("list by tag", () -> this.jobs.list(filter, null, 50));
		assertThat(page.items()).extracting(JobSummary::id).containsExactly(expected);
		assertThat(page.next()).isNull();
		SearchStep step = call("search by tag", () -> this.jobs.search(JobSearch.of(filter), null, 50));
		assertThat(step.hits()).extracting(SearchHit::id).containsExactly(expected);
		assertThat(step.next()).isNull();
	}

	private void changeByTag(BulkAction action) {
		change(action.kind() + " by tag", action, JobSearch.of(this.byTag));
	}

	private void change(String name, BulkAction action, JobSearch search) {
		BulkProgress done = call(name, () -> this.jobs.completeBulk(this.jobs.prepareBulk(action, search).id(), AUDIT));
		assertThat(done.applied()).as(name).isOne();
	}

	private void recoveries() {
		UUID failed = run("fail");
		read(failed);
		call("retry", () -> this.jobs.retry(failed, this.id, AUDIT));
		assertThat(this.node.runNext()).isPresent();
		assertThat(call("dismiss", () -> this.jobs.dismiss(failed, AUDIT))).isTrue();
		call("redrive", () -> this.jobs.redrive(failed, this.id, AUDIT));
		assertThat(this.node.runNext()).isPresent();
	}

	private void byQueueKey() {
		UUID job = enqueueTwice("idempotency key", EnqueueOptions.idempotencyKey(this.id));
		enqueueTwice("debounce", EnqueueOptions.debounce(Debounce.reset("d" + this.id, DAY)));
		enqueueTwice("throttle", EnqueueOptions.throttle(Throttle.key("t" + this.id, DAY)));
		UUID shared = enqueueTwice("whileUnfinished", EnqueueOptions.whileUnfinished("w" + this.id));
		LiveKey key = call("findKeys", () -> this.jobs.findKeys("default", this.id)).get(0);
		assertThat(call("findKeysByDigest", () -> this.jobs.findKeysByDigest(key.digest()))).hasSize(1);
		assertThat(call("holdsKey", () -> this.jobs.holdsKey(job, this.id))).isTrue();
		assertThat(call("explain", () -> this.jobs.explain("default", this.id)).holder()).isNotNull();
		assertThat(call("release", () -> this.jobs.release("default", this.id, AUDIT))).isTrue();
		assertThat(call("releaseKeyOf", () -> this.jobs.releaseKeyOf(shared, AUDIT))).isTrue();
	}

	private UUID enqueueTwice(String name, EnqueueOptions options) {
		Supplier<UUID> enqueue = () -> this.node.queue().enqueue("other", "", options);
		UUID job = call(name, enqueue);
		assertThat(call(name, enqueue)).isEqualTo(job);
		return job;
	}

	private void byConductorKey() {
		Conductor conductor = this.node.conductor();
		InvokeOptions.Schedulable key = InvokeOptions.latest(this.id);
		UUID job = call("invoke", () -> conductor.invoke(WORK, "", key));
		assertThat(call("invoke", () -> conductor.invoke(WORK, "", key.delay(DAY)))).isEqualTo(job);
		assertThat(call("findUnfinished", () -> conductor.findUnfinished(WORK, key))).contains(job);
		assertThat(call("cancel by key", () -> conductor.cancel(WORK, key, AUDIT))).isEqualTo(CancelOutcome.CANCELLED);
		assertThat(call("invoke", () -> conductor.invoke(WORK, "", key.delay(DAY)))).isNotEqualTo(job);
		call("emit", () -> conductor.emit("paid", this.id, EmitOptions.dedupeKey(this.id)));
	}

	private void byJobId() {
		UUID job = schedule();
		read(job);
		change("reschedule by id", BulkAction.rescheduleTo(Instant.now().plus(DAY)),
				JobSearch.all().among(List.of(job)));
		assertThat(call("runNow", () -> this.jobs.runNow(job, AUDIT))).isTrue();
		read(job);
		assertThat(call("cancel", () -> this.jobs.cancel(job, AUDIT))).isEqualTo(CancelOutcome.CANCELLED);
		UUID last = this.node.queue().enqueue(WORK, "");
		read(last);
		assertThat(call("cancelAndInterrupt", () -> this.jobs.cancelAndInterrupt(last, AUDIT)))
			.isEqualTo(CancelOutcome.CANCELLED);
	}

	private void read(UUID job) {
		assertThat(call("find", () -> this.jobs.find(job))).isPresent();
		assertThat(call("timeline", () -> this.jobs.timeline(job))).isNotEmpty();
		assertThat(call("diagnose", () -> this.jobs.diagnose(job))).isPresent();
		call("holds", () -> this.jobs.holds(List.of(job)));
		call("childrenOf", () -> this.jobs.search(JobSearch.all().childrenOf(job), null, 50));
	}

	private void workflows() {
		OperatorWorkflows workflows = Internals.of(this.node).workflows();
		UUID done = run("result");
		assertThat(call("steps", () -> this.jobs.steps(done))).hasSize(1);
		assertThat(call("await", () -> workflows.await(done, String.class, Duration.ofMinutes(1)))).isEqualTo("result");
		UUID first = schedule();
		call("signal", () -> workflows.signal(first, "approved", this.id));
		assertThat(call("sentSignals", () -> workflows.sentSignals(first, null, 50)).items()).hasSize(1);
		call("signalWait", () -> workflows.signalWait(first));
		assertThat(call("question", () -> workflows.question(first))).isEmpty();
		call("enqueue after", () -> this.node.queue().enqueue("other", "", EnqueueOptions.defaults().afterEnd(first)));
		assertThat(call("dependents", () -> workflows.dependents(first).toList())).hasSize(1);
		EnqueueRequest request = new EnqueueRequest("other", "");
		UUID group = call("enqueueGroup", () -> workflows.enqueueGroup(request, List.of(request))).jobId();
		call("progress", () -> workflows.progress(group));
		assertThat(call("prerequisites", () -> workflows.prerequisites(group).toList())).hasSize(1);
		assertThat(call("graph", () -> workflows.graph(group))).isPresent();
		assertThat(call("cancelMembers", () -> workflows.cancelMembers(group, AUDIT))).isOne();
	}

	private void schedules() {
		RecurringJobs schedules = this.node.recurringJobs();
		for (String cron : List.of("@monthly", "@yearly")) {
			this.meter.accept("put",
					() -> schedules.put(this.id, "other", "", Recurrence.cron(cron).tags("s" + this.id)));
		}
		assertThat(call("run a schedule now", () -> schedules.runNow(this.id, AUDIT))).isTrue();
		Loops.of(this.node).fireSchedules();
		assertThat(call("find a schedule", () -> schedules.find(this.id))).isPresent();
		assertThat(call("pause a schedule", () -> schedules.pause(this.id, AUDIT))).isTrue();
		assertThat(call("resume a schedule", () -> schedules.resume(this.id))).isTrue();
		assertThat(call("remove a schedule", () -> schedules.remove(this.id, AUDIT))).isTrue();
		change("cancel the runs of a tagged schedule", BulkAction.cancel(),
				JobSearch.of(JobFilter.all().tagged("s" + this.id)).occurrencesOf(this.id));
	}

	private void pauses() {
		for (String key : List.of(this.id, "without-jobs")) {
			QueuePart part = QueuePart.ofKey("default", key);
			call("pause a key", () -> this.jobs.partPauses().pause(part, AUDIT));
			assertThat(call("resume a key", () -> this.jobs.partPauses().resume(part, AUDIT))).isTrue();
		}
	}

	private UUID schedule() {
		return call("enqueue", () -> this.node.queue().enqueue(WORK, "", this.tagged.delay(DAY)));
	}

	private UUID run(String payload) {
		UUID job = this.node.queue().enqueue(WORK, payload, this.tagged);
		assertThat(this.node.runNext()).isPresent();
		return job;
	}

	private <T> T call(String name, Supplier<T> call) {
		AtomicReference<T> answer = new AtomicReference<>();
		this.meter.accept(name, () -> answer.set(call.get()));
		return answer.get();
	}

}
