package dev.workhorse.internal.operations.query;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.view.DeadLetterGroup;
import dev.workhorse.internal.view.ErrorGroup;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Which jobs count as retrying or as dead letters, and under which error.
 */
@Tag(Kind.EXHAUSTIVE)
class ShownFailuresIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	ShownFailuresIntegrationTests() {
		super(database);
	}

	@Test
	void jobCountsAsRetryingOnlyWhileItsLastAttemptHasFailed() {
		handle("recovering", (text, job) -> {
			if (job.attempt() == 1) {
				throw new IllegalStateException();
			}
			effect(retrying().toString());
			job.sleep("pause", HOUR);
			return null;
		});
		run("recovering", TWICE);
		assertThat(retrying()).containsOnly(1L);
		assertThat(this.jobs.countAwaitingRetry()).isEqualTo(Map.of("default", 1L));
		advanceAndRun(HOUR);
		assertThat(this.effects).containsExactly("[1, 1, 1]");
		assertThat(retrying()).containsOnly(0L);
		assertThat(this.jobs.countAwaitingRetry()).isEmpty();
	}

	@Test
	void failureBeforeAnOperatorsRetryDoesNotCount() {
		UUID job = enqueueAndRun("call");
		Recovery.RETRY.one(this.jobs, job);
		assertThat(retrying()).containsOnly(0L);
		// Its next attempt has only lost its node.
		database.jdbc().update("update workhorse.job_run set attempt = 1");
		assertThat(retrying()).containsOnly(0L);
		assertThat(this.jobs.countAwaitingRetry()).isEmpty();
	}

	@Test
	void sleepingJobThatIsRescheduledByAnUpdateAwaitsNoRetry() {
		invoke("nap", InvokeOptions.dedupeKey("k"));
		runDue();
		UUID job = invoke("nap", InvokeOptions.dedupeKey("k").delay(HOUR));
		assertThat(state(job)).isEqualTo(JobState.SCHEDULED);
		assertThat(this.jobs.holds(List.of(job)).get(job)).extracting(JobHold::kind).doesNotContain("retry");
	}

	@Test
	void errorWithoutACauseHasTheNamesOfEveryRelease() {
		handle("wrap", (text, job) -> {
			throw new IllegalStateException(new ArithmeticException());
		});
		enqueueAndRun("wrap");
		run("work", NOW.after(enqueue("call", NOW)));
		assertThat(this.jobs.deadLettersByError(ALL).items()).extracting(ErrorGroup::errorName)
			.containsExactlyInAnyOrder("java.lang.IllegalStateException caused by ArithmeticException",
					"java.lang.IllegalStateException without a cause", "prerequisite-failed");
		assertThat(List.of("prerequisite-failed", "java.lang.IllegalStateException without a cause"))
			.extracting((name) -> this.jobs.dismissAll(ALL.withError(name), ADA, true))
			.containsOnly(1L);
	}

	@Test
	void nestedExceptionIsFoundByItsSimpleName() {
		handle("nested", (text, job) -> {
			throw new Declined();
		});
		enqueueAndRun("nested");
		assertThat(this.jobs.dismissAll(ALL.withError("Declined"), ADA, true)).isOne();
	}

	@Test
	void issueNamesOnlyTheJobThatOthersFailedWith() {
		UUID parent = runParent("parent", "call");
		run("work", NOW.after(parent));
		assertThat(failedTypes()).containsExactly("call");
		this.jobs.dismiss(child(parent), ADA);
		assertThat(failedTypes()).containsExactly("parent");
		this.jobs.dismiss(parent, ADA);
		assertThat(failedTypes()).containsExactly("work");
	}

	@Test
	void parentThatFailedByItselfIsAnIssueBesideItsChild() {
		handle("careless", (type, job) -> {
			startChild(job, type);
			return call(type);
		});
		runParent("careless", "call");
		assertThat(failedTypes()).containsExactlyInAnyOrder("careless", "call");
	}

	@Test
	void groupCountsTheDeadLettersThatAFailureHandlerBlocks() {
		handle(HandlerDefinition.of("parent", String.class, (text, job) -> call(text)).asFailureHandler());
		runParent("parent", "call");
		enqueueAndRun("call");
		assertThat(this.jobs.deadLettersByError(ALL).items())
			.extracting(ErrorGroup::type, ErrorGroup::heldByFailureHandler)
			.contains(tuple("parent", 1L), tuple("call", 1L));
	}

	@Test
	void childOfAParentThatHasStartedOverIsNotCounted() {
		Recovery.REDRIVE.one(this.jobs, runParent("parent", "call"));
		assertThat(this.jobs.statistics(Duration.ZERO).deadLetters()).isEmpty();
		assertThat(this.jobs.deadLetterGroups(ALL)).isEmpty();
	}

	@Test
	void supersededJobIsListedAsFailed() {
		UUID old = invoke("call", InvokeOptions.latest("k").maxAttempts(2).tags("ada"));
		runDue();
		invoke("call", InvokeOptions.latest("k"));
		JobFilter failed = JobFilter.all().in(JobState.FAILED);
		assertThat(this.jobs.list(failed, null, 10).items()).extracting(JobSummary::id).containsExactly(old);
		assertThat(this.jobs.list(failed.tagged("ada"), null, 10).items()).extracting(JobSummary::id)
			.containsExactly(old);
		assertThat(this.jobs.search(JobSearch.of(failed), null, 10).hits()).extracting(SearchHit::id)
			.containsExactly(old);
		assertThat(this.jobs.timeline(old)).extracting(TimelineEntry::kind).endsWith("superseded", "failed");
	}

	@Test
	void jobThatIsOnlyClaimedAheadIsFoundAsReady() {
		handle("probe", (text, job) -> {
			JobSearch ready = JobSearch.of(JobFilter.all().in(JobState.READY));
			effect("begun: " + this.jobs.search(ready, null, 10).hits().size());
			database.jdbc().update("update workhorse.job_run set ahead = true");
			return effect("ahead: " + this.jobs.search(ready, null, 10).hits().size());
		});
		enqueueAndRun("probe");
		assertThat(this.effects).containsExactly("begun: 0", "ahead: 1");
	}

	/**
	 * How many jobs the count, the groups and the search take for retrying.
	 */

	@Test
	void nextAttemptOfAGroupIsThatOfAJobWhichStillWaitsForIt() {
		UUID hurried = run("call", TWICE);
		UUID waiting = run("call", TWICE);
		this.jobs.runNow(hurried, ADA);
		assertThat(this.jobs.retryingByError().items()).extracting(ErrorGroup::nextAttemptAt)
			.containsExactly(database.runAt(waiting));
	}

	@Test
	void redriveWhoseDeadLetterHasLostItsKeyIsNotCounted() {
		UUID letter = run("call", EnqueueOptions.idempotencyKey("k"));
		Recovery.REDRIVE.one(this.jobs, letter);
		runDue();
		assertThat(this.jobs.deadLetterGroups(ALL)).extracting(DeadLetterGroup::jobs).containsExactly(1L);
		this.jobs.releaseKeyOf(letter, ADA);
		enqueue("call", EnqueueOptions.idempotencyKey("k"));
		assertThat(this.jobs.deadLetterGroups(ALL)).isEmpty();
	}

	@Test
	void onlyALiveNodeMakesAQueueWaitForItsBatches() {
		addNode("live", "work", "alive_until = 'infinity'");
		addNode("gone", "work", "batch_linger = '{\"work\": {\"size\": 2, \"lingerMs\": 86400000}}'");
		enqueue("work", NOW);
		database.clock().advance(HOUR);
		assertThat(this.jobs.issues().items()).extracting(Issue::kind).containsExactly("late");
	}

	@Test
	void stuckParentIsAnIssueInAStoreWithoutLinks() {

		runParent("parent", "unhandled");
		assertThat(this.jobs.issues().items()).extracting(Issue::kind).contains("stuck-workflows");
	}

	private List<Long> retrying() {
		return List.of(this.jobs.countRetrying(Duration.ZERO).values().stream().mapToLong(Long::longValue).sum(),
				this.jobs.retryingByError().items().stream().mapToLong(ErrorGroup::jobs).sum(),
				(long) this.jobs.search(JobSearch.all().retrying(), null, 10).hits().size());
	}

	private List<String> failedTypes() {
		return this.jobs.issues()
			.items()
			.stream()
			.filter((issue) -> issue.kind().equals("failed"))
			.map(Issue::type)
			.toList();
	}

	private static final class Declined extends RuntimeException {

	}

}
