package dev.workhorse.internal.history;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The period of a report, widened to whole minutes or hours (steps).
 *
 * @param from when the first step begins
 * @param until when the last step ends
 * @param step a minute or an hour
 */
record Period(Instant from, Instant until, Duration step) {

	/** How long the statistics per job type are kept. */
	static final Duration RETENTION = Duration.ofDays(8);

	/**
	 * How long per-minute statistics are kept before they are merged into hourly ones.
	 * This is a little longer than the last hour, for which reports use them.
	 */
	static final Duration MINUTE_ROW_RETENTION = Duration.ofMinutes(65);

	static Period covering(Instant from, Instant until, Instant now) {
		Instant firstMinute = now.truncatedTo(ChronoUnit.MINUTES).minus(1, ChronoUnit.HOURS);
		ChronoUnit unit = (from.isBefore(firstMinute)) ? ChronoUnit.HOURS : ChronoUnit.MINUTES;
		Instant oldest = now.minus(RETENTION).truncatedTo(ChronoUnit.HOURS);
		Instant newest = now.truncatedTo(unit).plus(1, unit);
		Instant end = until.minusNanos(1).truncatedTo(unit).plus(1, unit);
		return new Period(clamp(from.truncatedTo(unit), oldest, newest), clamp(end, oldest, newest),
				unit.getDuration());
	}

	private static Instant clamp(Instant time, Instant min, Instant max) {
		if (time.isBefore(min)) {
			return min;
		}
		return (time.isAfter(max)) ? max : time;
	}

	int stepCount() {
		return (int) Duration.between(this.from, this.until).dividedBy(this.step);
	}

	boolean contains(Instant time) {
		return !time.isBefore(this.from) && time.isBefore(this.until);
	}

}
