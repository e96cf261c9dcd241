package dev.workhorse.internal.operations.query;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.KeyMode;
import dev.workhorse.Throttle;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.HandlerRetention;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.ChildJob;
import dev.workhorse.operations.JobSpan;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobStep;
import dev.workhorse.operations.LiveKey;
import dev.workhorse.operations.QueueCount;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests what the details, the steps and the timeline of a job show.
 */
@Tag(Kind.EXHAUSTIVE)
class ShownHistoryIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	ShownHistoryIntegrationTests() {
		super(database);
	}

	@Test
	void sleepIsWaitingDoneOrAbandoned() {
		UUID cancelled = enqueueAndRun("nap");
		UUID hurried = enqueueAndRun("nap");
		assertThat(states(hurried)).containsExactly("waiting");
		this.jobs.cancel(cancelled, ADA);
		this.jobs.runNow(hurried, ADA);
		runDue();
		assertThat(states(cancelled)).containsExactly("abandoned");
		assertThat(states(hurried)).containsExactly("done");
	}

	@Test
	void earlierSleepIsDoneWhateverFollows() {
		handle("twice", (text, job) -> {
			job.sleep("first", HOUR);
			job.sleep("second", HOUR);
			return call(text);
		});
		UUID job = enqueueAndRun("twice");
		advanceAndRun(HOUR);
		assertThat(states(job)).containsExactly("done", "waiting");
		advanceAndRun(HOUR);
		assertThat(states(job)).containsOnly("done");
	}

	@Test
	void jobThatWasWokenWithoutItsSignalStillWaitsForItButIsNotListed() {
		UUID job = enqueueAndRun("listen");
		this.jobs.runNow(job, ADA);
		assertThat(states(job)).containsExactly("waiting");
		assertThat(this.workflows.signalWait(job)).isEmpty();
		assertThat(this.workflows.signalWaits(null, 10).items()).isEmpty();
	}

	@Test
	void waitForAnEventIsNoWaitForASignal() {
		handle("order", (text, job) -> job.awaitEvent("paid", EventMatch.of("paid"), String.class));
		assertThat(this.workflows.signalWait(enqueueAndRun("order"))).isEmpty();
		assertThat(this.workflows.signalWaits(null, 10).items()).isEmpty();
	}

	@Test
	void cancellationAppearsOnceAndAnErasedSignalNotAtAll() {
		UUID job = enqueueAndRun("nap");
		this.workflows.signal(job, "note", "ada");
		this.jobs.cancel(job, ADA);
		assertThat(kinds(this.jobs.timeline(job))).containsOnlyOnce("signal", "cancelled");
		apply(BulkAction.erase(), job);
		assertThat(kinds(this.jobs.timeline(job))).containsExactly("accepted", "cancelled", "erased");
	}

	@Test
	void storedFailureIsShownUnderTheNameOfItsStep() {
		handle("pay", (text, job) -> job.checkpoint("internal", String.class, () -> text));
		UUID job = enqueueAndRun("pay");
		database.jdbc().update("update workhorse.checkpoint set failure_of = 'charge'");
		assertThat(this.jobs.steps(job)).extracting(JobStep::name, JobStep::state)
			.containsExactly(tuple("charge", "failed"));
		assertThat(this.jobs.timeline(job)).extracting(TimelineEntry::kind, TimelineEntry::reason)
			.containsExactly(tuple("accepted", null), tuple("step-failed", "charge"), tuple("succeeded", null));
		assertThat(this.jobs.diagnose(job).orElseThrow().spans().items())
			.filteredOn((span) -> span.kind().equals("step"))
			.extracting(JobSpan::name, JobSpan::ending)
			.containsExactly(tuple("charge", "failed"));
	}

	@Test
	void questionAndItsAnswerAreShownUnderTheNameOfTheirStep() {
		UUID job = enqueueAndRun("listen");
		UUID question = UUID.randomUUID();
		String signal = "workhorse.signal/%s/question/%s".formatted(job, question);
		database.jdbc()
			.update("update workhorse.job_wait set name = 'refund', question_id = ?, event = ?", question, signal);
		this.workflows.answer(question, "yes", ADA);
		assertThat(this.jobs.steps(job)).extracting(JobStep::name, JobStep::kind)
			.containsExactly(tuple("refund", "question"));
		assertThat(this.jobs.timeline(job)).extracting(TimelineEntry::kind, TimelineEntry::reason)
			.containsExactly(tuple("accepted", null), tuple("question", "refund"),
					tuple("answer", "refund: " + ADA.reason()));
	}

	@Test
	void childIsNoCheckpointAndAWaitingJobIsNotRunning() {
		assertThat(kinds(this.jobs.timeline(runParent("parent", "unhandled")))).containsExactlyInAnyOrder("accepted",
				"child-started", "waiting-for-child");
	}

	@Test
	void manyChildrenStayOutOfTheTimelineOfADiagnosis() {
		handle("crowd", (text, job) -> {
			List<String> names = IntStream.range(0, 21).mapToObj(Integer::toString).toList();
			names.forEach((name) -> job.invokeChild(name, "unhandled", text));
			return job.awaitAll(names, String.class);
		});
		assertThat(kinds(this.jobs.diagnose(enqueueAndRun("crowd")).orElseThrow().timeline().items()))
			.containsExactly("accepted");
	}

	@Test
	void attemptsComeFromTheRequestThenTheNewestHandlerThenTheDefault() {
		addNode("older", "work", "max_attempts = '{\"work\": 4}'");
		UUID given = enqueue("work", NOW.maxAttempts(2));
		UUID plain = enqueue("work", NOW);
		assertThat(List.of(given, plain)).extracting((id) -> job(id).maxAttempts()).containsExactly(2, 4);
		database.clock().advance(HOUR);
		addNode("newer", "work");
		assertThat(job(plain).maxAttempts()).isOne();
	}

	@Test
	void debouncedJobIsExplainedAsPendingOnlyUntilItHasBegun() {
		EnqueueOptions options = EnqueueOptions.debounce(Debounce.reset("k", HOUR).withoutFollowUp());
		enqueue("busy", options);
		database.clock().advance(HOUR);
		assertThat(forecast()).isEqualTo("non-replaceable/window-elapsed-pending");
		runDue();
		database.jdbc().update("update workhorse.job_run set ahead = true");
		assertThat(forecast()).isEqualTo("accepted");
	}

	@Test
	void liveJobsAreCountedWhateverTheyWaitFor() {
		enqueue("work", NOW.after(enqueueAndRun("nap")));
		enqueue("work", LATER);
		assertThat(this.jobs.countLive()).containsExactly(new QueueCount("default", JobState.SCHEDULED, 1),
				new QueueCount("default", JobState.WAITING, 2));
	}

	@Test
	void finishedJobsAreCountedWhoeverSetTheirRetention() {
		handle(HandlerDefinition.of("kept", String.class, (text, job) -> text)
			.retention(new HandlerRetention(DAY, null, null)));
		enqueueAndRun("kept");
		enqueueAndRun("work");
		assertThat(this.jobs.countFinished()).containsEntry(JobState.SUCCEEDED, 2L);
	}

	@Test
	void oldestReadyJobIsFoundAtAnyPriorityWithOrWithoutAKey() {
		enqueue("work", NOW.priority(5));
		database.clock().advance(HOUR);
		enqueue("work", NOW.priority(9));
		enqueue("work", NOW.concurrencyKey("ada"));
		assertThat(this.jobs.oldestReady()).isEqualTo(Map.of("default", START));
	}

	@Test
	void expiredKeysAreNeitherListedNorCounted() {
		enqueue("work", EnqueueOptions.throttle(Throttle.key("k", HOUR)));
		UUID deduped = invoke("work", InvokeOptions.dedupeKey("k"));
		database.clock().advance(HOUR);
		assertThat(this.jobs.liveKeys(10)).extracting(LiveKey::jobId).containsExactly(deduped);
		assertThat(this.jobs.statistics(Duration.ZERO).keys()).isEqualTo(Map.of("dedupe", 1L));
	}

	@Test
	void jobBehindAStartedOneIsExplainedAsReplaceable() {
		EnqueueOptions options = EnqueueOptions.debounce(Debounce.reset("k", HOUR));
		enqueue("nap", options);
		advanceAndRun(HOUR);
		UUID behind = enqueue("nap", options);
		assertThat(forecast()).isEqualTo("replaced");
		this.node.queue().enqueue("nap", "newer", EnqueueOptions.debounce(Debounce.reset("k", HOUR)));
		assertThat(database.payload(behind)).contains("newer");
	}

	@Test
	void purgedChildIsARemovedStep() {
		UUID parent = runParent("starter", "unhandled");
		apply(BulkAction.purge(), child(parent));
		assertThat(states(parent)).containsExactly("removed");
	}

	@Test
	void diagnosisListsFailedChildrenFirstAndOnlyTheirErrors() {
		handle("family", (text, job) -> {
			job.invokeChild("cancelled", "unhandled", text);
			job.invokeChild("ready", "unhandled", text);
			return job.invokeChild("failed", "call", text);
		});
		UUID parent = enqueueAndRun("family");
		apply(BulkAction.erase(), child(parent, "cancelled"));
		assertThat(this.jobs.diagnose(parent).orElseThrow().children().items())
			.extracting(ChildJob::name, ChildJob::errorMessage)
			.containsExactly(tuple("failed", "The provider is down"), tuple("ready", null), tuple("cancelled", null));
	}

	@Test
	void postponementIsNoFailedAttempt() {
		UUID job = enqueueAndRun("busy");
		assertThat(job(job).errors()).isEmpty();
		assertThat(this.jobs.diagnose(job).orElseThrow().failedAttempts().items()).isEmpty();
	}

	@Test
	void onlyLiveNodesAreCounted() {
		addNode("gone", "work");
		database.clock().advance(HOUR);
		addNode("live", "work");
		assertThat(this.jobs.statistics(Duration.ZERO).nodes()).isOne();
	}

	private String forecast() {
		return Objects.requireNonNull(this.jobs.explain("default", "k").forecasts().get(KeyMode.DEBOUNCE))
			.sameRequest();
	}

	private List<String> states(UUID job) {
		return this.jobs.steps(job).stream().map(JobStep::state).toList();
	}

	private static List<String> kinds(List<TimelineEntry> timeline) {
		return timeline.stream().map(TimelineEntry::kind).toList();
	}

}
