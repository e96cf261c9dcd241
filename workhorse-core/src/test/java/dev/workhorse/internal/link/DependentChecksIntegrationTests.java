package dev.workhorse.internal.link;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Single checks of waiters, with small budgets and rows that others have locked.
 */
@Tag(Kind.EXHAUSTIVE)
class DependentChecksIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	DependentChecksIntegrationTests() {
		super(database);
	}

	@Test
	void dependentStaysDueWhileLinksRemainAndOthersWaitForTheBudget() {
		UUID[] done = { enqueueAndRun("work"), enqueueAndRun("work"), enqueueAndRun("work") };
		enqueue("work", NOW.after(done));
		enqueue("work", NOW.after(done[0]));
		assertThat(check(2)).containsExactly("reading", "reading");
		assertThat(check(3)).containsExactly("released", "released");
	}

	@Test
	void dependentWatchesItsLastLivePrerequisite() {
		UUID last = enqueue("work", LATER);
		enqueue("work", NOW.after(enqueue("work", LATER), last));
		assertThat(check(10)).containsExactly("watching");
		assertThat(database.jdbc().queryForList("select watched_id from workhorse.job_waiter", UUID.class))
			.containsExactly(last);
	}

	@Test
	void dependentStillWaitsForAnEarlierPrerequisiteOnceTheLastHasEnded() {
		UUID waiter = run("work", NOW.after(enqueue("work", LATER), enqueue("work", NOW)));
		assertThat(state(waiter)).isEqualTo(JobState.WAITING);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void checkStoresTheSameProgressWithAndWithoutAnUnsuccessfulPrerequisite(boolean failed) {
		UUID first = enqueueAndRun((failed) ? "call" : "work");
		UUID done = enqueueAndRun("work");
		UUID firstLive = enqueue("work", LATER);
		UUID lastLive = enqueue("work", LATER);
		enqueue("work", NOW.afterEnd(first, firstLive, lastLive, done));
		assertThat(check(10)).containsExactly("watching");
		assertThat(database.jdbc().queryForMap("select checked, watched_id from workhorse.job_waiter"))
			.containsEntry("checked", 1)
			.containsEntry("watched_id", lastLive);
		assertThat(database.jdbc().queryForList("select ended from workhorse.job_link order by place", String.class))
			.containsExactly((failed) ? "failed" : null, null, null, null);
	}

	@Test
	void watchingAReadyJobWakesItsQueueOnce() {
		UUID ready = enqueue("work", NOW);
		enqueue("work", NOW.after(ready));
		enqueue("work", NOW.after(ready));
		enqueue("work", NOW.after(enqueue("work", LATER)));
		assertThat(database.jdbc()
			.queryForList("select wake_queue from workhorse.check_waiters('-infinity', 10, 10)", String.class))
			.containsExactly("default", null, null);
	}

	@Test
	void lockedJobThatIsAlreadyWatchedDelaysNoDependent() {
		UUID first = enqueue("work", LATER);
		enqueue("work", NOW.after(first));
		check(10);
		enqueue("work", NOW.after(first));
		whileLocked(LOCK_RUN, first, () -> assertThat(check(10)).containsExactly("watching"));
	}

	@ParameterizedTest
	@ValueSource(strings = { LOCK_JOB, LOCK_RUN })
	void lockedDependentIsCheckedAgainOnlyOnceItIsFree(String lock) {
		UUID waiter = enqueue("work", NOW.after(enqueueAndRun("work")));
		whileLocked(lock, waiter, () -> {
			assertThat(check(10)).containsExactly("locked");
			assertThat(check(10)).isEmpty();
		});
		assertThat(check(10)).containsExactly("released");
	}

	@Test
	void dependentOfALockedJobThatIsThenRemovedIsWoken() {
		UUID first = enqueue("work", LATER);
		enqueue("work", NOW.after(first));
		whileLocked(LOCK_RUN, first, () -> assertThat(check(10)).containsExactly("locked"));
		apply(BulkAction.purge(), first);
		assertThat(check(10)).containsExactly("failed");
	}

	@Test
	void overdueDependentThatIsLockedIsNotCheckedAgainMeanwhile() {
		UUID waiter = enqueue("work", NOW.after(enqueue("work", LATER)).deadline(START.plusSeconds(1)));
		database.clock().advance(Duration.ofSeconds(1));
		whileLocked(LOCK_RUN, waiter, () -> {
			assertThat(check(10)).containsExactly("locked");
			assertThat(check(10)).isEmpty();
		});
		assertThat(check(10)).containsExactly("failed");
	}

	@Test
	void noticeStaysUntilItHasWokenAllDependents() {
		UUID first = enqueue("work", LATER);
		UUID locked = enqueue("work", NOW.afterEnd(first));
		enqueue("work", NOW.afterEnd(first));
		check(10);
		this.jobs.cancel(first, ADA);
		whileLocked("select from workhorse.job_waiter where job_id = ? for update", locked,
				() -> assertThat(check(10)).containsExactly("released"));
		assertThat(check(10)).containsExactly("released");
		assertThat(database.count("link_notice")).isZero();
	}

	@Test
	void checkSkipsADueDependentThatAnotherTransactionHolds() {
		UUID locked = enqueue("work", NOW.after(enqueueAndRun("work")));
		whileLocked("select from workhorse.job_waiter where job_id = ? for update", locked,
				() -> assertThat(check(10)).isEmpty());
	}

	@ParameterizedTest
	@ValueSource(strings = { "check_waiters('-infinity', 10, 10)", "check_watchers('{}', 10, 10)" })
	void checksRunOneAtATime(String other) {
		UUID waiter = enqueue("work", NOW.after(enqueueAndRun("work")));
		assertWaitsFor("select from workhorse.check_waiters('-infinity', ?, 10)", 10,
				() -> assertThat(database.jdbc().queryForList("select from workhorse." + other)).isEmpty(),
				() -> assertThat(state(waiter)).isEqualTo(JobState.READY));
	}

	@Test
	void linksOfARemovedDependentGoWithinTheBudgetAndTheDependentLast() {
		apply(BulkAction.purge(),
				enqueue("work", NOW.after(enqueue("work", LATER), enqueue("work", LATER), enqueue("work", LATER))));
		check(2);
		assertThat(List.of("job_link", "job_waiter")).extracting(database::count).containsExactly(1L, 1L);
		check(2);
		assertThat(List.of("job_link", "job_waiter")).extracting(database::count).containsOnly(0L);
	}

	@Test
	void cancelledDependentIsCheckedOnce() {
		this.jobs.cancel(enqueue("work", NOW.after(enqueue("work", LATER))), ADA);
		assertThat(check(10)).containsExactly("finished");
		assertThat(check(10)).isEmpty();
	}

	@Test
	void dependentOfAKeyGoesAheadOfEarlierOnesThatStillWaitOrHaveEnded() {
		EnqueueOptions.Schedulable keyed = NOW.concurrencyKey("ada");
		UUID first = enqueue("work", LATER);
		enqueue("work", keyed.after(enqueue("work", LATER)));
		UUID cancelled = enqueue("work", keyed.after(first));
		check(10);
		this.jobs.cancel(cancelled, ADA);
		this.jobs.cancel(first, ADA);
		whileLocked("select from workhorse.job_waiter where job_id = ? for update", cancelled, () -> {
			enqueue("work", keyed.afterEnd(first));
			assertThat(check(10)).containsExactly("released");
		});
	}

	@Test
	void dependentStaysBehindAnEarlierOneOfItsKeyAndQueueThatIsNotCheckedYet() {
		UUID done = enqueueAndRun("work");
		EnqueueOptions.Schedulable keyed = NOW.after(done).concurrencyKey("ada");
		UUID earlier = enqueue("work", keyed);
		enqueue("work", keyed);
		enqueue("work", keyed.queue("other"));
		enqueue("work", keyed.concurrencyKey("bob"));
		whileLocked("select from workhorse.job_waiter where job_id = ? for update", earlier,
				() -> assertThat(check(10)).containsExactly("locked", "released", "released"));
	}

	@Test
	void dependentStaysBehindAnEarlierOneOfItsKeyThatIsBlocked() {
		EnqueueOptions keyed = NOW.after(enqueueAndRun("work")).concurrencyKey("ada");
		UUID earlier = enqueue("work", keyed);
		enqueue("work", keyed);
		whileLocked(LOCK_RUN, earlier, () -> assertThat(check(10)).containsExactly("locked", "locked"));
	}

	@Test
	void dependentIsNotBlockedByAnEarlierOneWhosePrerequisiteIsMerelyLocked() {
		UUID slow = enqueue("work", LATER);
		UUID done = enqueueAndRun("work");
		enqueue("work", NOW.after(slow).concurrencyKey("ada"));
		enqueue("work", NOW.after(done).concurrencyKey("ada"));
		whileLocked(LOCK_RUN, slow, () -> assertThat(check(10)).containsExactly("locked", "released"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void onlyARequiredDeadLetterThatIsLockedDelaysItsDependent(boolean required) {
		UUID letter = enqueueAndRun("call");
		enqueue("work", (required) ? NOW.after(letter) : NOW.afterEnd(letter));
		whileLocked(LOCK_JOB, letter, () -> assertThat(check(10)).containsExactly((required) ? "locked" : "released"));
	}

	@Test
	void checkOfWatchersTakesOnlyThoseOfTheGivenJobs() {
		UUID first = enqueue("work", LATER);
		UUID second = enqueue("work", LATER);
		UUID waiter = enqueue("work", NOW.afterEnd(first));
		enqueue("work", NOW.afterEnd(second));
		check(10);
		apply(BulkAction.cancel(), first, second);
		assertThat(database.jdbc()
			.queryForList("select id from workhorse.check_watchers(array[?], 10, 10)", UUID.class, first))
			.containsExactly(waiter);
	}

	@Test
	void checkLeavesOutNoticesAndDependentsFromBeforeItsStart() {
		UUID first = enqueue("work", LATER);
		enqueue("work", NOW.afterEnd(first));
		check(10);
		this.jobs.cancel(first, ADA);
		enqueue("work", NOW.afterEnd(first));
		database.clock().advance(HOUR);
		assertThat(database.jdbc().queryForList("select from workhorse.check_waiters(workhorse.clock(), 10, 10)"))
			.isEmpty();
		assertThat(check(10)).hasSize(2);
	}

	private static List<String> check(int maxLinks) {
		return database.jdbc()
			.queryForList("select verdict from workhorse.check_waiters('-infinity', 10, ?)", String.class, maxLinks);
	}

}
