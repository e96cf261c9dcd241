package dev.workhorse.internal.operations.query;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.view.UnhandledType;
import dev.workhorse.internal.view.WorkerNode;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * A job is shown only with the holds that apply to it now.
 */
@Tag(Kind.EXHAUSTIVE)
class ShownBlockedReasonsIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	ShownBlockedReasonsIntegrationTests() {
		super(database);
	}

	@BeforeEach
	void addANodeForAllTypes() {
		addNode("node", "work", "types = '{work,call,nap,listen,busy,moody,twice}'", "alive_until = 'infinity'");
	}

	@Test
	void jobBehindAnotherNamesThatOne() {
		UUID started = invoke("nap", InvokeOptions.latest("k"));
		runDue();
		assertThat(holds(invoke("nap", InvokeOptions.latest("k")))).extracting(JobHold::kind, JobHold::jobId)
			.containsExactly(tuple("predecessor", started));
		assertThat(kinds(enqueue("work", NOW.after(started)))).containsExactly("prerequisites");
	}

	@Test
	void recoveredOccurrenceWaitsForItsSchedule() {
		this.node.recurringJobs().put("report", "call", "report", Recurrence.every(HOUR));
		UUID first = runOccurrence("report");
		UUID second = runOccurrence("report");
		Recovery.RETRY.all(this.jobs);
		assertThat(kinds(first)).isEmpty();
		assertThat(kinds(second)).containsExactly("schedule");
	}

	@Test
	void jobIsBlockedByItsCurrentWaitOnly() {
		handle("twice", (text, job) -> {
			job.sleep("first", HOUR);
			return job.awaitSignal("second", String.class, HOUR);
		});
		UUID job = enqueueAndRun("twice");
		advanceAndRun(HOUR);
		assertThat(holds(job)).extracting(JobHold::kind, JobHold::name).containsExactly(tuple("signal", "second"));
		this.jobs.runNow(job, ADA);
		assertThat(holds(job)).isEmpty();
	}

	@Test
	void runningJobHasNoBlockedReason() {
		handle("moody", (text, job) -> {
			this.jobs.pause("default", ADA);
			return effect(kinds(job.jobId()).toString());
		});
		enqueueAndRun("moody");
		assertThat(this.effects).containsExactly("[]");
	}

	@Test
	void prerequisiteThatIsRetriedCountsAsLiveAgain() {
		UUID letter = enqueueAndRun("call");
		UUID waiter = run("work", NOW.afterEnd(letter, enqueue("work", LATER)));
		assertThat(holds(waiter)).extracting(JobHold::count).containsExactly(1L);
		Recovery.RETRY.one(this.jobs, letter);
		assertThat(holds(waiter)).extracting(JobHold::count, JobHold::jobId).containsExactly(tuple(2L, letter));
	}

	@Test
	void windowPostponementAndRetryFollowEachOther() {
		handle("moody", (text, job) -> {
			if (job.postponements() == 0) {
				throw RetryLaterException.withoutAttempt("Busy", HOUR);
			}
			return call(text);
		});
		UUID job = enqueue("moody", EnqueueOptions.debounce(Debounce.reset("k", HOUR)).maxAttempts(2));
		assertThat(kinds(job)).containsExactly("debounce");
		advanceAndRun(HOUR);
		assertThat(kinds(job)).containsExactly("postponed");
		this.jobs.runNow(job, ADA);
		assertThat(kinds(job)).isEmpty();
		runDue();
		assertThat(kinds(job)).containsExactly("retry");
	}

	@Test
	void debouncedJobThatAwaitsARetryIsNotInItsWindow() {
		UUID job = enqueue("call", EnqueueOptions.debounce(Debounce.reset("k", HOUR)).maxAttempts(2));
		advanceAndRun(HOUR);
		assertThat(kinds(job)).containsExactly("retry");
	}

	@Test
	void batchLingerLastsUntilTheBatchIsFullOrOldOrANodeDoesNotWait() {
		String lingers = "batch_linger = '{\"digest\": {\"size\": 2, \"lingerMs\": 1000}}'";
		addNode("batching", "digest", lingers);
		enqueue("work", NOW);
		UUID job = enqueue("digest", NOW);
		assertThat(kinds(job)).containsExactly("batch");
		UUID second = enqueue("digest", NOW);
		assertThat(kinds(job)).isEmpty();
		this.jobs.cancel(second, ADA);
		addNode("single", "digest", "alive_until = started_at + interval '1 millisecond'");
		assertThat(kinds(job)).isEmpty();
		database.clock().advance(Duration.ofMillis(999));
		assertThat(kinds(job)).containsExactly("batch");
		assertThat(kinds(enqueue("digest", LATER))).isEmpty();
		database.clock().advance(Duration.ofMillis(1));
		assertThat(kinds(job)).isEmpty();
	}

	@Test
	void pauseShowsItsEndUnlessItHasNoneOrABreakerIsOpen() {
		UUID job = enqueue("work", NOW);
		this.jobs.pause("default", ADA);
		assertThat(holds(job)).extracting(JobHold::until).containsOnlyNulls();
		this.jobs.pause("default", START.plus(HOUR), ADA);
		assertThat(holds(job)).extracting(JobHold::until).containsExactly(START.plus(HOUR));
		database.jdbc()
			.update("update workhorse.queue_control set probe_at = workhorse.clock(), breaker_reason = 'Down'");
		assertThat(holds(job)).extracting(JobHold::until).containsOnlyNulls();
		assertThat(this.jobs.pauses()).extracting(QueuePause::source, QueuePause::nextProbeAt)
			.containsExactly(tuple("operator", START.plus(HOUR)));
		database.clock().advance(HOUR);
		assertThat(this.jobs.pauses())
			.extracting(QueuePause::source, QueuePause::by, QueuePause::reason, QueuePause::until)
			.containsExactly(tuple("breaker", "breaker", "Down", null));
	}

	@Test
	void onlyALiveNodeOfTheQueueHandlesAJob() {
		addNode("gone", "rare", "alive_until = started_at");
		addNode("elsewhere", "rare", "queues = '{other}'");
		assertThat(kinds(enqueue("rare", NOW))).containsExactly("unhandled");
		enqueue("rare", LATER);
		assertThat(this.jobs.unhandledTypes()).containsExactly(new UnhandledType("default", "rare", 1));
		assertThat(this.jobs.workers()).extracting(WorkerNode::name).containsExactly("elsewhere", "node", "gone");
	}

	@Test
	void lingeringHandlerUsesUpLimitsThatBlockOnlyReadyJobs() {
		this.jobs.overrideLimits("default", QueueLimits.none().withTotalConcurrency(1).withConcurrency(1), ADA);
		addNode("second", "work");
		addNode("gone", "work", "alive_until = started_at");
		UUID ready = enqueue("work", NOW);
		UUID later = enqueue("work", LATER);
		linger();
		assertThat(this.jobs.holds(List.of(ready, later)).get(later)).isEmpty();
		assertThat(kinds(ready)).containsExactly("total-concurrency");
		linger();
		assertThat(kinds(ready)).containsExactlyInAnyOrder("total-concurrency", "concurrency");
	}

	@Test
	void queueWithoutANodeHasNotReachedItsConcurrency() {
		this.jobs.overrideLimits("other", QueueLimits.none().withConcurrency(1), ADA);
		assertThat(kinds(enqueue("work", NOW.queue("other")))).containsExactly("unhandled");
	}

	private static void linger() {
		database.jdbc().update("""
				insert into workhorse.lingering_handler (job_id, fence, worker, queue, type, cause, since)
				select gen_random_uuid(), 1, id, 'default', 'work', 'superseded', workhorse.clock()
				from workhorse.worker
				where name = 'node'
				""");
	}

	private List<JobHold> holds(UUID job) {
		return Objects.requireNonNull(this.jobs.holds(List.of(job)).get(job));
	}

	private List<String> kinds(UUID job) {
		return holds(job).stream().map(JobHold::kind).toList();
	}

}
