package dev.workhorse.recurring;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

import dev.workhorse.internal.api.Bounds;
import org.jspecify.annotations.Nullable;

/**
 * The planned times of a recurring job.
 */
sealed interface Timetable permits CronTimetable, Timetable.Interval, Timetable.Delay {

	/**
	 * The first planned time after {@code after}, or {@code null} if there is none.
	 */
	@Nullable Instant next(Instant after, ZoneId zone);

	/**
	 * The first planned time after {@code after} that is not before {@code start}.
	 */
	default @Nullable Instant next(Instant after, ZoneId zone, Instant start) {
		return next((after.isBefore(start)) ? start.minusNanos(1) : after, zone);
	}

	/**
	 * Runs at a fixed interval. The interval is counted from the epoch or from the
	 * schedule's start, so all nodes compute the same times without coordination.
	 *
	 * @param length the time between two planned times, in whole seconds
	 */
	record Interval(Duration length) implements Timetable {

		public Interval {
			Bounds.slot("every", length);
		}

		@Override
		public Instant next(Instant after, ZoneId zone) {
			long seconds = this.length.toSeconds();
			return Instant.ofEpochSecond((Math.floorDiv(after.getEpochSecond(), seconds) + 1) * seconds);
		}

		@Override
		public Instant next(Instant after, ZoneId zone, Instant start) {
			return (after.isBefore(start)) ? start
					: start.plus(this.length.multipliedBy(Duration.between(start, after).dividedBy(this.length) + 1));
		}

		@Override
		public String toString() {
			return "every " + this.length;
		}

	}

	/**
	 * Runs a fixed time after the previous run has ended.
	 *
	 * @param length the delay, in whole seconds
	 */
	record Delay(Duration length) implements Timetable {

		public Delay {
			Bounds.slot("fixedDelay", length);
		}

		@Override
		public Instant next(Instant after, ZoneId zone) {
			return after.plus(this.length);
		}

		@Override
		public Instant next(Instant after, ZoneId zone, Instant start) {
			Instant next = next(after, zone);
			return (next.isBefore(start)) ? start : next;
		}

		@Override
		public String toString() {
			return this.length + " after each run";
		}

	}

}
