package dev.workhorse.internal.worker.poll;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import dev.workhorse.internal.json.LimitsJson;
import dev.workhorse.internal.link.LinkChecker;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.recurring.RecurringDispatcher;
import dev.workhorse.internal.wakeup.Idleness;
import dev.workhorse.internal.worker.dispatch.AbstractDispatcherTests;
import dev.workhorse.internal.worker.dispatch.QueueDispatcher;
import dev.workhorse.internal.worker.lease.Heartbeat;
import dev.workhorse.internal.worker.lease.LeaseRecoverer;
import dev.workhorse.internal.worker.lease.PostgresLeases;
import dev.workhorse.internal.worker.scan.OldSnapshot;
import dev.workhorse.operations.QueueLimits;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what a {@link JobPromoter} reads and whom it wakes, above all under an old
 * snapshot.
 */
class JobPromoterIntegrationTests extends AbstractDispatcherTests {

	private QueueDispatcher dispatcher;

	private StoreDispatchers dispatchers;

	private PostgresPromotions promotions;

	private JobPromoter promoter;

	@BeforeEach
	void wirePromoter() {
		this.dispatcher = dispatcher(5, slots(5));
		this.dispatchers = new StoreDispatchers(Map.of("q", this.dispatcher),
				start(new EventDispatcher(this.jdbc, this.wakeUps)),
				new RecurringDispatcher(this.jdbc, List.of(), null, this.listeners), this.pauses, this.wakeUps);
		this.promotions = new PostgresPromotions(this.jdbc, this.handlers.keySet(), this.dispatchers, LEASE,
				this.snapshot);
		PostgresLeases leases = new PostgresLeases(this.jdbc, LEASE);
		Heartbeat heartbeat = new Heartbeat(null, LEASE, leases, this.owned, this.attempts);
		heartbeat.assumeBeatenForWholeLease();
		this.promoter = new JobPromoter(this.jdbc, Duration.ofHours(1), this.handlers.keySet(), this.dispatchers,
				new LeaseRecoverer(leases, heartbeat, this.listeners),
				new LinkChecker(this.jdbc, this.wakeUps::jobsReady, this.listeners), this.snapshot);
	}

	@Test
	void fullScanUnderAnOldSnapshotPollsEvenIfNoPollIsDue() {
		assertThat(promoteUnderAnOldSnapshot(false).progress().polled()).isTrue();
		assertThat(this.snapshot.exists()).as("after the count").isFalse();
		assertThat(promoteUnderAnOldSnapshot(false).progress().polled()).isFalse();
		this.snapshot.updateDeadIndexEntries(0);
		assertThat(this.promotions.promote(false).progress().polled()).isFalse();
	}

	@Test
	void pollReadsOnlyIdleQueuesAndNoneUnderAnOldSnapshot() {
		jobs(6, "priority = 0");
		assertThat(this.promotions.promote(false).queues()).isEmpty();
		assertThat(this.promotions.promote(true).queues()).containsExactly("q");
		assertThat(promoteUnderAnOldSnapshot(true).queues()).isEmpty();
		this.snapshot.updateDeadIndexEntries(0);
		step(this.dispatcher);
		assertThat(this.promotions.promote(true).queues()).isEmpty();
	}

	@Test
	void expiredLeasesAreReadAgainUntilAPollFindsNone() {
		running("lease_until = ?", at(-1));
		assertThat(this.promotions.promote(true).leasesExpired()).isTrue();
		promoteUnderAnOldSnapshot(false);
		assertThat(promoteUnderAnOldSnapshot(true).leasesExpired()).isTrue();
	}

	@Test
	void nextScanBeginsWhereWorkWasLeft() {
		this.snapshot.updateDatabaseTime(NOW);
		execute("insert into workhorse.follow_up (job_id, kind, noted_at) values (?, 'cancel-children', ?)", job(),
				at(-900));
		this.promotions.promote(true);
		assertThat(promoteUnderAnOldSnapshot(false).progress().since()).isEqualTo(at(-900));
	}

	@ParameterizedTest
	@ValueSource(strings = { "promoted", "promoted past a backlog", "recovered", "resumed" })
	void claimsGoBackForJobsThatAppearBehindTheirCursor(String cause) {
		this.snapshot.updateDatabaseTime(NOW);
		this.snapshot.updateDeadIndexEntries(100_000_000);
		step(this.dispatcher);
		switch (cause) {
			case "promoted" -> job("state = 'scheduled', run_at = ?", at(-900));
			case "promoted past a backlog" -> {
				jobs(1_000, "state = 'scheduled', run_at = '%s'".formatted(at(-999)));
				execute("update workhorse.job_run set queue = 'flood'");
				job("state = 'scheduled', run_at = ?", at(-900));
			}
			case "recovered" -> running("run_at = ?, lease_until = ?", at(-900), at(-1));
			default -> {
				job("run_at = ?", at(-900));
				pause("until = ?", NOW);
			}
		}
		this.promoter.runOnce();
		this.snapshot.updateDeadIndexEntries(100_000_000);
		step(this.dispatcher);
		assertThat(this.dispatcher.inFlight()).isOne();
	}

	@Test
	void jobOfAQueueThatThisNodeDoesNotWorkOnIsAnnounced() {
		job("state = 'scheduled', queue = 'other'");
		this.promoter.runOnce();
		assertThat(this.told).containsExactly("ready other");
	}

	@Test
	void nextRoundIsForTheNextJobOrTheEndOfAPause() {
		job("state = 'scheduled', run_at = ?", at(600));
		assertThat(this.promoter.runOnce()).hasSeconds(600);
		pause("until = ?", at(1));
		step(start(this.promoter));
		assertThat(isDue(this.promoter)).isTrue();
	}

	@Test
	void revocationsAndSupersededJobsWakeIt() {
		step(start(this.promoter));
		assertThat(isDue(this.promoter)).isFalse();
		this.promoter.onLimitsMayHaveChanged();
		assertThat(isDue(this.promoter)).isTrue();
		step(this.promoter);
		this.promoter.onSuperseded(newId());
		assertThat(isDue(this.promoter)).isTrue();
	}

	@Test
	void pendingEventsWakeTheirDispatcherWhichGoesOnAfterAFullRound() {
		EventDispatcher events = this.dispatchers.events();
		step(events);
		this.promoter.runOnce();
		assertThat(isDue(events)).isFalse();
		execute("""
				insert into workhorse.event (id, name, payload, emitted_at)
				select gen_random_uuid(), 'paid', '{}', ?
				from generate_series(1, 20)""", NOW);
		this.promoter.runOnce();
		assertThat(isDue(events)).isTrue();
		assertThat(events.runOnce()).isZero();
		assertThat(events.runOnce()).isPositive();
	}

	@Test
	void crowdedQueueFindsAnOldJobSliceBySliceAndAgainUntilItIsClaimed() {
		jobs(2_000, "type = 'unknown', run_at = '%s'".formatted(at(-999)));
		assertThat(this.promotions.hasJobThisNodeHandles("q")).isFalse();
		assertThat(this.promotions.hasJobThisNodeHandles("q")).isFalse();
		job("run_at = ?", at(-900));
		assertThat(Stream.generate(() -> this.promotions.hasJobThisNodeHandles("q")).limit(3)).containsExactly(false,
				true, true);
	}

	@Test
	void crowdedQueueFindsAJobThatWasCommittedShortlyAfterItsTimeAtOnce() {
		jobs(4_000, "type = 'unknown', run_at = '%s'".formatted(at(-999)));
		step(this.dispatcher);
		this.promoter.runOnce();
		assertThat(isDue(this.dispatcher)).isFalse();
		job("run_at = ?", at(-10));
		this.promoter.makePollDue();
		this.promoter.runOnce();
		assertThat(isDue(this.dispatcher)).isTrue();
	}

	@Test
	void promotionSetsTheClockFromWhichScansLookBack() {
		this.promotions.promote(false);
		assertThat(this.snapshot.estimatedDatabaseTime()).isBetween(NOW, at(3600));
	}

	@Test
	void roundThatLeavesWorkIsFollowedAtOnce() {
		UUID job = job("state = 'waiting', after_id = ?, run_at = ?", newId(), at(9));
		execute("insert into workhorse.follow_up (job_id, kind) values (?, 'wake')", job);
		assertThat(this.promoter.runOnce()).isZero();
	}

	@Test
	void roundBetweenPollsDoesNotPutOffTheNextOneNorDoesALateJob() {
		job("state = 'scheduled', run_at = ?", at(86_400));
		this.promoter.runOnce();
		NodeClock.advance(Duration.ofMinutes(30));
		assertThat(this.promoter.runOnce()).isLessThanOrEqualTo(Duration.ofMinutes(30));
	}

	@ParameterizedTest
	@ValueSource(strings = { "nothing", "ready job", "crowded queue", "children", "occurrence", "event", "lease" })
	void anyWorkEndsTheRestOfAnIdleStore(String work) {
		switch (work) {
			case "ready job" -> job();
			case "crowded queue" -> jobs(1_000, "type = 'unknown'");
			case "children" ->
				execute("insert into workhorse.follow_up (job_id, kind) values (?, 'cancel-children')", newId());
			case "occurrence" -> running("schedule = 's'");
			case "event" ->
				execute("insert into workhorse.event (id, name, payload, emitted_at) values (?, 'paid', '{}', ?)",
						newId(), NOW);
			case "lease" -> running("lease_until = ?", at(-1));
		}
		Idleness idleness = new Idleness(this.wakeUps);
		this.promoter.slowDownWhileIdle(idleness, 10);
		NodeClock.advance(Duration.ofMinutes(30));
		this.promoter.runOnce();
		assertThat(idleness.duration().toMinutes() >= 30).as("still idle").isEqualTo(work.equals("nothing"));
	}

	@Test
	void eventWakesTheQueuesOfItsJobsAndThePromoterOnlyForAWaitingJob() {
		execute("""
				insert into workhorse.subscription (event, type, queue, options, declared_at)
				select 'paid', 'type-' || n, 'q', '{}', ?
				from generate_series(1, 21) as n""", NOW);
		execute("""
				insert into workhorse.job_wait (job_id, name, kind, seq, fence, since, event, filter, emitted_from)
				values (?, 'wait', 'event', 1, 0, ?, 'paid', '{}', ?)""", job(), NOW, NOW);
		execute("insert into workhorse.event (id, name, payload, emitted_at) values (?, 'paid', '{}', ?)", newId(),
				NOW);
		assertThat(this.dispatchers.events().runOnce()).isZero();
		assertThat(this.dispatchers.events().runOnce()).isPositive();
		assertThat(this.told).containsExactly("ready q", "scheduled PT0S", "ready q");
	}

	@Test
	void pollPassesOverridesOnToTheDispatchers() {
		execute("insert into workhorse.queue_override (queue, limits, changes) values ('q', ?, '[]')",
				LimitsJson.write(QueueLimits.none().withConcurrency(2)));
		this.promoter.runOnce();
		step(this.dispatcher);
		assertThat(this.dispatcher.freeSlots()).isEqualTo(2);
	}

	@Test
	void pollThatFindsAnOldSnapshotWakesTheDispatchersToPollByThemselves() {
		step(this.dispatcher);
		inTransaction(() -> {
			execute("set transaction isolation level repeatable read");
			select("select from workhorse.job");
			return CompletableFuture.supplyAsync(() -> {
				jobs(OldSnapshot.DEAD_ENTRIES_TO_COUNT_AS_OLD, "state = 'running'");
				execute("delete from workhorse.job_run");
				return this.promotions.promote(true);
			}).join();
		});
		assertThat(this.snapshot.exists()).isTrue();
		assertThat(isDue(this.dispatcher)).isTrue();
	}

	private Promotion promoteUnderAnOldSnapshot(boolean pollIsDue) {
		this.snapshot.updateDeadIndexEntries(100_000_000);
		return this.promotions.promote(pollIsDue);
	}

}
