package dev.workhorse.internal.link;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.internal.operations.AbstractRecoveryTests.Recovery;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.operations.Retry;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.workflow.LinkedJob;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Tag(Kind.EXHAUSTIVE)
class LinkRecoveryIntegrationTests extends AbstractLinkTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	LinkRecoveryIntegrationTests() {
		super(database);
	}

	@Test
	void retryRevivesTheDependentsThatFailedWithIt() {
		UUID first = enqueueBroken("first");
		UUID second = enqueue("second", NOW.priority(1).after(first));
		UUID third = enqueue("third", NOW.priority(2).after(first, second));
		UUID dismissed = enqueue("dismissed", NOW.after(first));
		runDue();
		this.jobs.dismiss(dismissed, AUDIT);
		this.broken.clear();
		assertThat(this.jobs.retryAll(DeadLetterFilter.all().withError(IllegalStateException.class.getName()), "dry",
				AUDIT, true))
			.isEqualTo(3);
		assertThat(this.jobs.retry(first, "again", AUDIT).jobIds()).containsExactly(first, second, third);
		runDue();
		assertThat(this.ran).containsExactly("first", "second", "third");
	}

	@Test
	void redriveAllRevivesAChainStartingWithItsDelayedHead() {
		this.broken.add("first");
		UUID first = enqueue("first", LATER);
		UUID second = this.queue.enqueue("join", "second", NOW.priority(1).after(first));
		runLater();
		this.broken.clear();
		this.jobs.redriveAll(DeadLetterFilter.all(), "again", AUDIT, false);
		runDue();
		assertThat(this.ran).containsExactly("first", "second[first]");
		assertThat(database.jdbc()
			.queryForList("select redrive_of from workhorse.job where redrive_of is not null order by id", UUID.class))
			.containsExactly(first, second);
	}

	@Test
	void undecidedLinksFollowARetryAndARedrive() {
		UUID retried = enqueueBroken("retried");
		UUID redriven = enqueueBroken("redriven");
		runDue();
		this.queue.enqueue("join", "join",
				NOW.priority(9).after(retried, redriven, enqueue("slow", LATER.priority(9))));
		runDue();
		this.broken.clear();
		this.jobs.retry(retried, "retry", AUDIT);
		this.jobs.redrive(redriven, "redrive", AUDIT);
		runLater();
		assertThat(this.ran).containsExactly("slow", "retried", "redriven", "join[retried, redriven, slow]");
	}

	@ParameterizedTest
	@EnumSource
	void recoveredDependentKeepsItsDueTime(Recovery recovery) {
		UUID charge = enqueueBroken("charge");
		enqueue("reminder", LATER.after(charge));
		runDue();
		this.broken.clear();
		assertThat(recovery.all(this.jobs)).isEqualTo(2);
		runDue();
		assertThat(this.ran).containsExactly("charge");
		runLater();
		assertThat(this.ran).containsExactly("charge", "reminder");
	}

	@Test
	void retryLeavesADependentThatWasRedriven() {
		UUID first = enqueueBroken("first");
		UUID dependent = enqueue("dependent", NOW.after(first));
		runDue();
		this.broken.clear();
		this.jobs.redrive(dependent, "redrive", AUDIT);
		assertThat(this.jobs.retry(first, "retry", AUDIT).jobIds()).containsExactly(first);
		runDue();
		assertThat(this.ran).containsExactly("first", "dependent");
	}

	@ParameterizedTest
	@CsvSource({ "RETRY, true", "RETRY, false", "REDRIVE, true", "REDRIVE, false" })
	void recoveredCallbackWaitsForARecoveredMember(Recovery recovery, boolean callbackFirst) {
		this.broken.addAll(List.of("member", "done[FAILED]"));
		UUID callback = group(NOW.priority(9), request("member", NOW)).jobId();
		UUID member = this.workflows.prerequisites(callback).findFirst().orElseThrow().jobId();
		runDue();
		this.broken.clear();
		recovery.one(this.jobs, (callbackFirst) ? callback : member);
		recovery.one(this.jobs, (callbackFirst) ? member : callback);
		runDue();
		assertThat(this.ran).containsExactly("member", "done[member]");
	}

	@Test
	void dependentsAndCallersFollowTheRequestThatTookOverFromADeadLetter() {
		InvokeOptions latest = InvokeOptions.latest("k");
		this.broken.addAll(List.of("old", "newer", "newest"));
		UUID old = this.node.conductor().invoke("work", "old", latest);
		UUID join = this.queue.enqueue("join", "join", NOW.after(old));
		runDue();
		this.node.conductor().invoke("work", "newer", latest);
		runDue();
		UUID newest = this.node.conductor().invoke("work", "newest", latest);
		runDue();
		this.broken.clear();
		assertThatExceptionOfType(NotADeadLetterException.class).isThrownBy(() -> this.jobs.retry(old, "a", AUDIT))
			.returns(newest, NotADeadLetterException::newerJob);
		assertThat(this.jobs.retry(newest, "b", AUDIT).jobIds()).containsExactly(newest, join);
		runDue();
		assertThat(this.ran).containsExactly("newest", "join[newest]");
		assertThat(this.workflows.await(old, String.class, Duration.ofSeconds(30))).isEqualTo("newest");
	}

	@Test
	void failedDependentNeedsItsOwnRetryAfterANewerRequestHasSucceeded() {
		InvokeOptions latest = InvokeOptions.latest("k");
		this.broken.add("old");
		UUID join = this.queue.enqueue("join", "join", NOW.after(this.node.conductor().invoke("work", "old", latest)));
		runDue();
		UUID newer = this.node.conductor().invoke("work", "newer", latest);
		runDue();
		assertThat(state(join)).isEqualTo(JobState.FAILED);
		assertThat(this.workflows.prerequisites(join)).singleElement()
			.returns(newer, LinkedJob::jobId)
			.returns(JobState.SUCCEEDED, LinkedJob::state);
		assertThat(this.jobs.find(newer).orElseThrow().redriveOf()).isNull();
		this.jobs.retry(join, "again", AUDIT);
		runDue();
		assertThat(this.ran).containsExactly("newer", "join[newer]");
	}

	@Test
	void retryHoldsNoJobWhileItWaitsForADependent() {
		UUID first = enqueueBroken("first");
		UUID middle = enqueue("middle", NOW.after(first));
		UUID last = enqueue("last", NOW.after(middle));
		runDue();
		UUID redrive = this.jobs.redrive(middle, "redrive", AUDIT).jobId();
		runDue();
		this.broken.clear();
		CompletableFuture<Retry> other = database.transaction().execute((status) -> {
			this.jobs.retry(redrive, "a", AUDIT);
			CompletableFuture<Retry> waiting = CompletableFuture.supplyAsync(() -> this.jobs.retry(first, "b", AUDIT));
			database.awaitLockWaiters(1);
			assertThat(this.jobs.retry(first, "c", AUDIT).jobIds()).containsExactly(first);
			return waiting;
		});
		assertThatException().isThrownBy(other::join).withCauseInstanceOf(NotADeadLetterException.class);
		runDue();
		assertThat(this.ran).containsExactly("first", "middle", "last");
		assertThat(state(last)).isEqualTo(JobState.SUCCEEDED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void releasedDependentsOfAKeyWaitAgainTogetherOrNotAtAll(boolean secondIsBusy) {
		UUID prerequisite = enqueueBroken("prerequisite");
		EnqueueOptions options = LATER.afterEnd(prerequisite).queue("ordered").concurrencyKey("account");
		enqueue("first", options);
		UUID second = enqueue("second", options);
		runDue();
		this.broken.clear();
		this.jobs.pause("default", AUDIT);
		database.transaction().executeWithoutResult((status) -> {
			if (secondIsBusy) {
				database.jdbc().queryForList("select from workhorse.job_run where job_id = ? for update", second);
			}
			CompletableFuture.runAsync(() -> this.jobs.retry(prerequisite, "again", AUDIT)).join();
		});
		runLater();
		this.jobs.resume("default");
		runDue();
		assertThat(this.ran).isEqualTo((secondIsBusy) ? List.of("first", "second", "prerequisite")
				: List.of("prerequisite", "first", "second"));
	}

	@Test
	void recoveredMemberCausesNoSecondCallback() {
		this.broken.add("member");
		UUID group = group(NOW, request("member", NOW)).jobId();
		runDue();
		this.broken.clear();
		this.jobs.redriveAll(DeadLetterFilter.all(), "again", AUDIT, false);
		runDue();
		assertThat(this.ran).containsExactly("done[FAILED]", "member");
		assertThat(this.workflows.progress(group).succeeded()).isOne();
	}

	@Test
	void redrivenDependentDoesNotSkipItsFailedPrerequisite() {
		UUID dependent = enqueue("dependent", NOW.after(enqueueBroken("first")));
		runDue();
		UUID redrive = this.jobs.redrive(dependent, "again", AUDIT).jobId();
		runDue();
		assertThat(state(redrive)).isEqualTo(JobState.FAILED);
		assertThat(this.ran).isEmpty();
	}

	@Test
	void linkFollowsTheRedriveThatSucceededAlthoughALaterOneFailed() {
		UUID letter = enqueueBroken("first");
		runDue();
		this.broken.clear();
		this.jobs.redrive(letter, "once", AUDIT);
		runDue();
		this.broken.add("first");
		UUID later = this.jobs.redrive(letter, "twice", AUDIT).jobId();
		runDue();
		assertThat(state(later)).isEqualTo(JobState.FAILED);
		this.queue.enqueue("join", "join", NOW.after(letter));
		runDue();
		assertThat(this.ran).containsExactly("first", "join[first]");
	}

	@Test
	void linkFollowsASupersededJobAndKeepsItsSuccessor() {
		InvokeOptions latest = InvokeOptions.latest("k").maxAttempts(2);
		this.broken.add("old");
		UUID old = this.node.conductor().invoke("work", "old", latest);
		this.queue.enqueue("join", "join", NOW.after(old, enqueue("slow", LATER)));
		runDue();
		assertThat(this.node.conductor().invoke("work", "new", latest)).isNotEqualTo(old);
		runDue();
		applyRetention();
		runLater();
		assertThat(this.ran).containsExactly("new", "slow", "join[new, slow]");
	}

	@Test
	void retentionKeepsResultsUntilTheCallbackHasSucceededAndCountsAfterThat() {
		this.broken.add("done[fast, slow]");
		UUID group = group(key("k"), request("fast", NOW), request("slow", LATER)).jobId();
		runDue();
		applyRetention();
		runLater();
		applyRetention();
		this.broken.clear();
		this.jobs.retry(group, "again", AUDIT);
		runDue();
		assertThat(this.ran).endsWith("done[fast, slow]");
		applyRetention();
		assertThat(database.count("job")).isOne();
		assertThat(this.workflows.progress(group)).isEqualTo(new GroupCounts(2, 0, 2, 0, 0, 0));
	}

	@Test
	void cancelledAndPurgedDependentsLeaveNothingBehind() {
		UUID fast = enqueue("fast", NOW);
		UUID slow = enqueue("slow", LATER);
		UUID cancelled = enqueue("cancelled", NOW.after(fast, slow));
		enqueue("purged", key("k").queue("other").after(fast, slow));
		runDue();
		this.jobs.cancel(cancelled, AUDIT);
		this.jobs.purge("other", AUDIT);
		applyRetention();
		runLater();
		assertThat(this.ran).containsExactly("fast", "slow");
		assertThat(database.count("job")).isOne();
		assertThat(database.count("job_link") + database.count("job_waiter") + database.count("link_notice")).isZero();
	}

}
