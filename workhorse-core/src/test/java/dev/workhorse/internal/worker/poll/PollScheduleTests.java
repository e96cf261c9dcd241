package dev.workhorse.internal.worker.poll;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.wakeup.Idleness;
import dev.workhorse.internal.wakeup.OtherNodes;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.internal.worker.FrozenClock;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PollSchedule}.
 */
class PollScheduleTests {

	private static final Duration HOUR = Duration.ofHours(1);

	private final PollSchedule polls = new PollSchedule(HOUR);

	private final WakeUps wakeUps = new WakeUps();

	@Test
	void pollIsDueAnIntervalAfterTheLastOneBegan() {
		long began = NodeClock.nanos();
		assertThat(this.polls.isDue(began)).isTrue();
		assertThat(this.polls.sincePoll()).isNull();
		this.polls.onPolled(began);
		assertThat(this.polls.sincePoll()).isLessThan(HOUR);
		assertThat(this.polls.isDue(began + HOUR.toNanos() - 1)).isFalse();
		assertThat(this.polls.isDue(began + HOUR.toNanos())).isTrue();
	}

	@Test
	void idleStoreRestsUntilTheNextOccurrenceButPollsNoEarlierThanUsual() {
		becomeIdle();
		assertThat(this.polls.untilPoll(null)).hasHours(10);
		assertThat(this.polls.untilPoll(HOUR.multipliedBy(11))).hasHours(10);
		assertThat(this.polls.untilPoll(HOUR.multipliedBy(2))).hasHours(2);
		assertThat(this.polls.untilPoll(Duration.ZERO)).isBetween(HOUR.dividedBy(2), HOUR);
	}

	@Test
	void workEndsTheRestOfThisNodeAndOfOthers() {
		AtomicInteger changes = new AtomicInteger();
		this.wakeUps.connectOtherNodes(new OtherNodes() {
			@Override
			public void announceChange() {
				changes.incrementAndGet();
			}
		});
		assertThat(FrozenClock.during(() -> {
			changes.set(0);
			becomeIdle();
			this.polls.onWorkFound();
			return this.polls.untilPoll(null);
		})).isLessThanOrEqualTo(HOUR);
		assertThat(changes).hasValue(1);
	}

	private void becomeIdle() {
		this.polls.slowDownWhileIdle(new Idleness(this.wakeUps), 10);
		NodeClock.advance(Duration.ofMinutes(1));
		this.polls.onPolled(NodeClock.nanos());
	}

}
