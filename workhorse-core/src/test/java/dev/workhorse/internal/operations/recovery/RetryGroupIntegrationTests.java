package dev.workhorse.internal.operations.recovery;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.ChildFailedException;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Which relatives a retry revives, wakes or holds back.
 */
@Tag(Kind.EXHAUSTIVE)
class RetryGroupIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	RetryGroupIntegrationTests() {
		super(database);
	}

	@Test
	void childDoesNotReviveAParentThatWasToBeCancelled() {
		handle("root", (type, job) -> {
			job.invokeChild("child", "lenient", type, ChildOptions.defaults().cancelWithParent());
			job.sleep("pause", HOUR);
			return null;
		});
		handle("lenient", (type, job) -> {
			job.invokeChild("child", type, type);
			return job.awaitChild("child", String.class);
		});
		UUID root = runParent("root", "call");
		UUID letter = child(child(root));
		this.jobs.cancel(root, ADA);
		assertThat(retry(letter)).containsExactly(letter);
	}

	@Test
	void dependentThatMissedItsDeadlineStaysFailed() {
		UUID first = enqueue("call", LATER);
		UUID dependent = enqueue("work", NOW.after(first).deadline(START.plusSeconds(1)));
		advanceAndRun(Duration.ofMinutes(1));
		advanceAndRun(HOUR);
		assertThat(state(dependent)).isEqualTo(JobState.FAILED);
		assertThat(retry(first)).containsExactly(first);
	}

	@Test
	void dependentReturnsOnlyWithAJobThatItRequires() {
		UUID required = enqueue("call", NOW);
		UUID optional = enqueue("call", NOW);
		UUID dependent = run("work", NOW.after(required).afterEnd(optional));
		assertThat(retry(optional)).containsExactly(optional);
		assertThat(retry(required)).containsExactly(required, dependent);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void parentThatMissedItsDeadlineRevivesTheChildThatItWaitedForUnlessThatWasRedriven(boolean redriven) {
		handle("impatient", (type, job) -> {
			job.invokeChild("child", type, type, ChildOptions.defaults().delay(DAY));
			return job.awaitChild("child", String.class);
		});
		UUID parent = this.node.queue().enqueue("impatient", "call", NOW.deadline(START.plusSeconds(1)));
		runDue();
		advanceAndRun(HOUR);
		advanceAndRun(DAY);
		if (redriven) {
			Recovery.REDRIVE.one(this.jobs, child(parent));
		}
		assertThat(retry(parent)).hasSize((redriven) ? 1 : 2);
	}

	@Test
	void parentThatFailedAtOneChildRevivesThoseThatItHadNotWaitedForYet() {
		handle("family", (type, job) -> {
			job.invokeChild("first", type, type);
			job.invokeChild("second", type, type);
			return job.awaitChild("first", String.class) + job.awaitChild("second", String.class);
		});
		assertThat(retry(runParent("family", "call"))).hasSize(3);
	}

	@Test
	void parentOfAnOlderNodeFailedAtItsChildIfItsExceptionSaysSo() {
		UUID parent = runParent("eager", "call");
		database.jdbc().update("update workhorse.job_outcome set error = error - 'failedAtChild' - 'caughtWaits'");
		assertThat(retry(parent)).hasSize(2);
	}

	@Test
	void parentThatAwaitsARetryForItsOwnFailureKeepsItsDelay() {
		handle("flaky", (type, job) -> {
			startChild(job, type);
			return call(type);
		});
		UUID parent = this.node.queue().enqueue("flaky", "call", TWICE);
		runDue();
		Instant due = database.runAt(parent);
		retry(child(parent));
		assertThat(database.runAt(parent)).isEqualTo(due).isAfter(START);
	}

	@Test
	void liveParentWaitsForARetriedChildWithAFullTimeout() {
		handle("impatient", (type, job) -> {
			startChild(job, type);
			return job.awaitChild("child", String.class, HOUR);
		});
		UUID parent = this.node.queue()
			.enqueue("impatient", "call", NOW.maxAttempts(2).retryPolicy(RetryPolicy.fixed(DAY)));
		runDue();
		database.clock().advance(HOUR.multipliedBy(2));
		retry(child(parent));
		runOnly(parent);
		assertThat(state(parent)).isEqualTo(JobState.WAITING);
	}

	@Test
	void waitingParentKeepsItsWaitForARetriedChild() {
		handle("family", (type, job) -> {
			job.invokeChild("failing", type, type);
			job.invokeChild("slow", "unhandled", type);
			return job.awaitAll(List.of("slow", "failing"), String.class);
		});
		UUID parent = this.node.queue().enqueue("family", "call");
		runOnly(parent);
		runOnly(child(parent, "failing"));
		retry(child(parent, "failing"));
		assertThat(this.jobs.timeline(parent)).filteredOn((entry) -> entry.kind().equals("waiting-for-child"))
			.hasSize(2);
	}

	@Test
	void retryOfAChildDoesNotWaitForTheRunOfItsParent() {
		UUID parent = this.node.queue().enqueue("parent", "call", TWICE);
		runDue();
		UUID child = child(parent);
		whileLocked(LOCK_RUN, parent, () -> retry(child));
		assertThat(state(child)).isEqualTo(JobState.READY);
	}

	@Test
	void retryOfARedrivenChildWaitsForTheParentThatItWorksFor() {
		UUID parent = runParent("parent", "call");
		UUID redrive = Recovery.REDRIVE.one(this.jobs, child(parent));
		runDue();
		assertWaitsFor(LOCK_JOB, parent, () -> retry(redrive),
				() -> assertThat(state(redrive)).isEqualTo(JobState.FAILED));
		assertThat(state(redrive)).isEqualTo(JobState.READY);
	}

	@ParameterizedTest
	@ValueSource(strings = { "call", "busy", "nap" })
	void dependentThatHasBegunIsNotBlockedForARetriedPrerequisite(String type) {
		UUID first = enqueue("call", NOW);
		UUID waiter = run(type, TWICE.afterEnd(first));
		this.jobs.runNow(waiter, ADA);
		retry(first);
		assertThat(state(waiter)).isEqualTo(JobState.READY);
	}

	@Test
	void releasedDependentWithoutAKeyIsBlockedAgainAlthoughALaterOneHasBegun() {
		UUID first = enqueue("call", NOW);
		UUID waiter = enqueue("work", LATER.afterEnd(first));
		run("call", TWICE.afterEnd(first));
		assertThat(state(waiter)).isEqualTo(JobState.SCHEDULED);
		retry(first);
		assertThat(state(waiter)).isEqualTo(JobState.WAITING);
	}

	@Test
	void recoveredDependentIsBlockedAlthoughALaterOneOfItsKeyCannotBe() {
		UUID first = enqueue("call", NOW);
		UUID waiter = enqueue("work", NOW.after(first).concurrencyKey("ada"));
		run("call", TWICE.afterEnd(first).concurrencyKey("ada"));
		retry(first);
		assertThat(state(waiter)).isEqualTo(JobState.WAITING);
	}

	@ParameterizedTest
	@EnumSource
	void dependentThatWasNeverReleasedWaitsAgain(Recovery recovery) {
		UUID dependent = enqueue("work", NOW.after(enqueue("work", LATER)).deadline(START.plusSeconds(1)));
		advanceAndRun(Duration.ofMinutes(1));
		assertThat(state(recovery.one(this.jobs, dependent))).isEqualTo(JobState.WAITING);
	}

	@ParameterizedTest
	@EnumSource
	void dependentWhosePrerequisitesHaveEndedIsReadyAtOnce(Recovery recovery) {
		UUID dependent = run("call", NOW.afterEnd(enqueue("call", NOW)));
		assertThat(state(recovery.one(this.jobs, dependent))).isEqualTo(JobState.READY);
	}

	@BeforeEach
	void addAParentThatFindsItsChildFailedWithoutWaiting() {
		handle("eager", (type, job) -> {
			startChild(job, type);
			runOnly(child(job.jobId()));
			return job.awaitChild("child", String.class);
		});
	}

	@Test
	void retryOfAChildStopsAtAParentThatCaughtItsFailure() {
		handle("forgiving", (type, job) -> {
			startChild(job, type);
			try {
				return job.awaitChild("child", String.class);
			}
			catch (ChildFailedException ex) {
				job.checkpoint("fallback", String.class, () -> type);
			}
			return call(type);
		});
		UUID child = child(runParent("forgiving", "call"));
		assertThat(retry(child)).containsExactly(child);
	}

	@Test
	void dependentThatIsLockedIsNotBlockedAgain() {
		UUID first = enqueue("call", NOW);
		UUID waiter = run("work", LATER.afterEnd(first));
		whileLocked(LOCK_JOB, waiter, () -> retry(first));
		assertThat(state(waiter)).isEqualTo(JobState.SCHEDULED);
	}

	@Test
	void namedDismissedChildBringsItsDismissedDescendants() {
		handle("root", (type, job) -> {
			job.invokeChild("child", "parent", type);
			return job.awaitChild("child", String.class);
		});
		UUID middle = child(runParent("root", "call"));
		this.jobs.dismiss(middle, ADA);
		this.jobs.dismiss(child(middle), ADA);
		assertThat(retry(middle)).hasSize(3);
	}

	private List<UUID> retry(UUID job) {
		return this.jobs.retry(job, "ticket", ADA).jobIds();
	}

}
