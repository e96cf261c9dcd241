package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.wakeup.ScanHint;
import dev.workhorse.internal.worker.FrozenClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How the dispatchers of several stores share the {@link QueueSlots} of a node.
 */
class QueueSlotsIntegrationTests extends AbstractDispatcherTests {

	@Test
	void singleStoreNeedsNoPermitAndHasItsOwnConcurrency() {
		QueueSlots slots = slots(4);
		QueueDispatcher only = dispatcher(2, slots);
		assertThat(slots.size()).isEqualTo(2);
		assertThat(slots.tryAcquirePermit(only)).isTrue();
		assertThat(this.timer.getQueue()).isEmpty();
	}

	@Test
	void severalStoresShareAtLeastTheConfiguredSlots() {
		QueueSlots slots = slots(4);
		dispatcher(1, slots);
		dispatcher(2, slots);
		assertThat(slots.size()).isEqualTo(4);
		QueueDispatcher large = dispatcher(9, slots);
		assertThat(slots.executor().getCorePoolSize()).isEqualTo(9);
		slots.leave(large);
		assertThat(slots.executor().getMaximumPoolSize()).isEqualTo(4);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void nextStoreIsWokenWhenAPermitIsReleasedOrExpires(boolean expires) {
		QueueSlots slots = slots(4);
		QueueDispatcher first = dispatcher(4, slots);
		QueueDispatcher second = dispatcher(4, slots);
		assertThat(slots.tryAcquirePermit(first)).isTrue();
		second.dispatchLocally("q", List.of("work"), ScanHint.WHOLE_QUEUE, (scanHint) -> this.told.add("passed on"));
		step(second);
		assertThat(isDue(second)).isFalse();
		assertThat(this.told).containsExactly("passed on");
		if (expires) {
			fireTimer();
		}
		else {
			slots.releasePermit(first, false);
		}
		assertThat(isDue(second)).isTrue();
		assertThat(slots.tryAcquirePermit(second)).isTrue();
	}

	@Test
	void shareIsRoundedUpAndAStoreWhoseClaimHangsLosesIt() {
		assertThat(FrozenClock.during(() -> {
			QueueSlots slots = slots(5);
			List.of(dispatcher(5, slots), dispatcher(5, slots)).forEach(slots::tryAcquirePermit);
			int shared = slots.fairSharePerJobStore();
			NodeClock.advance(Duration.ofSeconds(1));
			return List.of(shared, slots.fairSharePerJobStore());
		})).containsExactly(3, 5);
	}

	@Test
	void storeThatUsesItsShareGetsNoPermit() {
		QueueSlots slots = slots(4);
		QueueDispatcher busy = dispatcher(4, slots);
		QueueDispatcher idle = dispatcher(4, slots);
		jobs(2, "priority = 0");
		step(busy);
		step(idle);
		slots.take(2);
		slots.releasePermit(busy, true);
		slots.releasePermit(idle, true);
		assertThat(isDue(idle)).as("without a free slot").isFalse();
		slots.release();
		assertThat(isDue(idle)).isTrue();
		assertThat(slots.tryAcquirePermit(busy)).isFalse();
	}

	@Test
	void slowJobsTakeOnlyTheShareOfTheirStore() {
		assertThat(FrozenClock.during(() -> {
			jobs(4, "priority = 0");
			QueueSlots slots = slots(4);
			QueueDispatcher first = dispatcher(4, slots);
			List.of(first, dispatcher(4, slots)).forEach(slots::tryAcquirePermit);
			step(first);
			return first.inFlight();
		})).isEqualTo(2);
	}

	@Test
	void slotsOfJobsWhoseDatabaseHangsAreReplaced() {
		QueueSlots slots = slots(2);
		slots.take(2);
		slots.setExtraSlotsForStuckHandlers(2);
		assertThat(slots.freeSlots()).isEqualTo(2);
		assertThat(slots.executor().getCorePoolSize()).isEqualTo(4);
		slots.setExtraSlotsForStuckHandlers(0);
		assertThat(slots.freeSlots()).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "2, 4, 3, true", "2, 2, 3, true", "0, 2, 3, false", "0, 4, 1, false" })
	void storeAsksForAnotherPermitOnlyIfItLacksSlotsOfTheNode(int taken, int concurrency, int jobs, boolean asks) {
		QueueSlots slots = slots(4);
		dispatcher(1, slots);
		QueueDispatcher store = dispatcher(concurrency, slots);
		slots.take(taken);
		jobs(jobs, "priority = 0");
		step(store);
		slots.release();
		assertThat(isDue(store)).isEqualTo(asks);
	}

	@Test
	void quickJobsMayExceedTheShareOfTheirStore() {
		QueueSlots slots = slots(100);
		QueueDispatcher quick = dispatcher(100, slots);
		job();
		step(quick);
		runNextTask(slots);
		jobs(60, "priority = 0");
		List.of(quick, dispatcher(100, slots)).forEach(slots::tryAcquirePermit);
		step(quick);
		assertThat(this.database.count("job_run where state = 'running' and not ahead")).isEqualTo(61);
	}

	@Test
	void storeThatStopsGivesUpItsPermitAndItsPlaceInLine() {
		QueueSlots slots = slots(4);
		List<QueueDispatcher> stores = Stream.generate(() -> dispatcher(4, slots)).limit(3).toList();
		stores.forEach(this::step);
		stores.forEach(slots::tryAcquirePermit);
		slots.leave(stores.get(1));
		slots.releasePermit(stores.get(1), true);
		slots.leave(stores.get(0));
		assertThat(stores).extracting(AbstractDispatcherTests::isDue).containsExactly(false, false, true);
	}

	@Test
	void storeThatWaitsIsWokenWhenSlotsAreReplacedAndNobodyPassesIt() {
		QueueSlots slots = slots(4);
		List<QueueDispatcher> stores = Stream.generate(() -> dispatcher(4, slots)).limit(3).toList();
		stores.forEach(this::step);
		slots.take(4);
		slots.releasePermit(stores.get(0), true);
		assertThat(slots.tryAcquirePermit(stores.get(1))).isFalse();
		slots.setExtraSlotsForStuckHandlers(4);
		slots.release();
		assertThat(stores).extracting(AbstractDispatcherTests::isDue).containsExactly(true, false, false);
	}

}
