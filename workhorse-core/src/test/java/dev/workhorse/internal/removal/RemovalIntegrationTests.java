package dev.workhorse.internal.removal;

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
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.LiveKey;
import dev.workhorse.operations.TimelineEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what cancelling and purging do to keys, children and the jobs behind.
 */
class RemovalIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	RemovalIntegrationTests() {
		super(database);
	}

	@Test
	void cancelledJobKeepsItsDedupeKeyAlthoughItNeverStarted() {
		UUID job = invoke("work", InvokeOptions.dedupeKey("k"));
		this.jobs.cancel(job, ADA);
		assertThat(job(job).key()).isNotNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "busy", "call" })
	void jobThatHasBegunKeepsItsKeyAlthoughItWasLastClaimedAhead(String type) {
		UUID job = run(type, EnqueueOptions.idempotencyKey("k").maxAttempts(2));
		database.jdbc().update("update workhorse.job_run set ahead = true");
		this.jobs.cancel(job, ADA);
		assertThat(job(job).key()).isNotNull();
	}

	@Test
	void secondRequestToStopCountsOnlyIfItAddsTheInterrupt() {
		handle("stubborn", (text, job) -> {
			Jobs other = database.jobs();
			other.cancel(job.jobId(), new Audit("ada", "first"));
			other.cancel(job.jobId(), new Audit("bob", "second"));
			other.cancelAndInterrupt(job.jobId(), new Audit("cy", "third"));
			other.cancelAndInterrupt(job.jobId(), new Audit("dee", "fourth"));
			return effect(database.jdbc()
				.queryForObject(
						"select concat_ws(' ', cancel_request ->> 'reason', cancel_request ->> 'interrupt') from workhorse.job_run",
						String.class));
		});
		UUID job = enqueueAndRun("stubborn");
		assertThat(this.effects).containsExactly("first true");
		assertThat(this.jobs.timeline(job)).filteredOn((entry) -> entry.kind().equals("cancel-requested"))
			.extracting(TimelineEntry::reason)
			.containsExactly("first", "third");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void returnedKeyHasTheWindowOfTheStartedJob(boolean purge) {
		EnqueueOptions options = EnqueueOptions.debounce(Debounce.reset("k", HOUR));
		UUID started = enqueue("nap", options);
		advanceAndRun(HOUR);
		apply((purge) ? BulkAction.purge() : BulkAction.cancel(), enqueue("nap", options));
		assertThat(job(started).key()).returns(START.plus(HOUR), LiveKey::expiresAt);
		assertThat(job(started).newerJob()).isNull();
	}

	@Test
	void purgedParentTakesItsChildWithIt() {
		UUID parent = runParent("parent", "nap");
		UUID child = child(parent);
		apply(BulkAction.purge(), parent);
		runDue();
		assertThat(state(child)).isEqualTo(JobState.CANCELLED);
	}

	@Test
	void jobBehindAPurgedOneStarts() {
		UUID started = invoke("nap", InvokeOptions.latest("k"));
		runDue();
		UUID behind = invoke("nap", InvokeOptions.latest("k"));
		apply(BulkAction.purge(), started);
		assertThat(this.node.run(behind)).isPresent();
	}

	@Test
	void purgeLeavesOnlyItsNote() {
		handle("steps", (text, job) -> {
			job.progress(job.checkpoint("first", String.class, () -> text));
			throw RetryLaterException.withoutAttempt("Busy", HOUR);
		});
		UUID postponed = enqueueAndRun("steps");
		UUID waiting = enqueueAndRun("listen");
		this.workflows.signal(waiting, "other", "ada");
		apply(BulkAction.purge(), postponed, waiting);
		assertThat(List.of("checkpoint", "job_wait", "job_progress", "event")).extracting(database::count)
			.containsOnly(0L);
		assertThat(this.jobs.timeline(postponed)).extracting(TimelineEntry::kind).containsExactly("purged");
	}

	@Test
	void cancelThatHasWaitedForARunStillIgnoresTheLockOfADependent() {
		UUID job = enqueue("work", LATER);
		whileLocked("select from workhorse.job where id = ? for key share", job, () -> assertWaitsFor(LOCK_RUN, job,
				() -> apply(BulkAction.cancel(), job), () -> assertThat(state(job)).isEqualTo(JobState.SCHEDULED)));
		assertThat(state(job)).isEqualTo(JobState.CANCELLED);
	}

	@Test
	void purgeWaitsForTheLockOfADependent() {
		UUID job = enqueue("work", LATER);
		assertWaitsFor("select from workhorse.job where id = ? for key share", job,
				() -> apply(BulkAction.purge(), job), () -> assertThat(this.jobs.find(job)).isPresent());
		assertThat(this.jobs.find(job)).isEmpty();
	}

	@Test
	void lockedChildIsCancelledLater() {
		UUID parent = runParent("parent", "nap");
		UUID child = child(parent);
		whileLocked(LOCK_RUN, child, () -> this.jobs.cancel(parent, ADA));
		assertThat(state(child)).isEqualTo(JobState.WAITING);
		runDue();
		assertThat(state(child)).isEqualTo(JobState.CANCELLED);
	}

	@Test
	void runningChildKeepsAnEarlierRequestToStop() {
		handle("stubborn", (text, job) -> {
			database.jobs().cancel(job.jobId(), ADA);
			database.jobs().cancel(Objects.requireNonNull(job(job.jobId()).parentId()), ADA);
			return call(text);
		});
		UUID child = child(runParent("parent", "stubborn"));
		assertThat(this.jobs.timeline(child)).extracting(TimelineEntry::by).contains("ada").doesNotContain("workhorse");
	}

	@Test
	void childOfARunningChildIsCancelledOnceThatHasStopped() {
		handle("middle", (text, job) -> {
			startChild(job, "unhandled");
			database.jobs().cancel(Objects.requireNonNull(job(job.jobId()).parentId()), ADA);
			return call(text);
		});
		UUID middle = child(runParent("parent", "middle"));
		assertThat(List.of(middle, child(middle))).extracting(this::state).containsOnly(JobState.CANCELLED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void childGoesWithARunningParentOnlyIfThatGivesUp(boolean givesUp) {
		handle("stubborn", (text, job) -> {
			UUID child = startChild(job, "unhandled");
			database.jobs().cancel(job.jobId(), ADA);
			// Requests to cancel children are read only while one of them is due.
			apply(BulkAction.purge(), runParent("parent", "unhandled"));
			runDue();
			effect(state(child).label());
			return (givesUp) ? call(text) : text;
		});
		UUID child = child(enqueueAndRun("stubborn"));
		assertThat(this.effects).containsExactly("ready");
		assertThat(state(child)).isEqualTo((givesUp) ? JobState.CANCELLED : JobState.READY);
	}

	@Test
	void cancelledJobAndItsChildStayAsLongAsTheirHandlersSay() {
		addNode("parents", "parent", "cancelled_retention_ms = '{\"parent\": 0}'");
		addNode("children", "nap", "cancelled_retention_ms = '{\"nap\": 0}'");
		this.jobs.cancel(runParent("parent", "nap"), ADA);
		cleanUpAfter(Duration.ofSeconds(1));
		assertThat(database.count("job")).isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void childThatIsNotToBeCancelledOutlivesItsParent(boolean purge) {
		handle("lenient", (type, job) -> {
			job.invokeChild("child", type, type);
			return job.awaitChild("child", String.class);
		});
		UUID parent = runParent("lenient", "nap");
		UUID child = child(parent);
		apply((purge) ? BulkAction.purge() : BulkAction.cancel(), parent);
		runDue();
		assertThat(state(child)).isEqualTo(JobState.WAITING);
	}

}
