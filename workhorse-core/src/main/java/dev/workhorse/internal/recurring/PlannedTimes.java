package dev.workhorse.internal.recurring;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.recurring.Recurrence;
import org.jspecify.annotations.Nullable;

/**
 * Finds the planned times of a recurrence, between its start and its end.
 */
final class PlannedTimes {

	private PlannedTimes() {
	}

	/**
	 * Throw if a recurring job would never run, because none of its planned times lies
	 * between its start and its end.
	 */
	static void requireAtLeastOneRun(Recurrence recurrence) {
		Instant from = recurrence.from();
		if (from != null && firstAtOrAfter(recurrence, from).isEmpty()) {
			throw new InvalidRequestException("until", "at or after the first planned time",
					"%s, so %s never runs".formatted(recurrence.until(), recurrence));
		}
	}

	static Optional<Instant> firstAtOrAfter(Recurrence recurrence, Instant from) {
		return (recurrence.fixedDelay() != null) ? Optional.of(from) : recurrence.findNext(from.minusNanos(1));
	}

	/**
	 * Return the next time at which a new, changed or resumed schedule is due. For a
	 * fixed delay, this is when to check whether its last run has ended.
	 * @return the time, or {@code null} if the schedule has ended
	 */
	static @Nullable Instant nextDueTime(Recurrence recurrence, Instant now) {
		if (recurrence.fixedDelay() == null) {
			return recurrence.findNext(now).orElse(null);
		}
		Instant from = recurrence.from();
		if (from != null && from.isAfter(now)) {
			return from;
		}
		return (isBetweenStartAndEnd(recurrence, now)) ? now : null;
	}

	/**
	 * Return the schedule's first planned time if it passed less than a minute ago, and
	 * otherwise {@code null}. That time still gets its run. If it did not, clock skew
	 * between the application and the database would decide whether a schedule that
	 * starts "now" runs. Also returns {@code null} once the schedule has ended, because
	 * the record that this run already happened may have been deleted.
	 */
	static @Nullable Instant firstTimeIfJustPassed(Recurrence recurrence, Instant now) {
		return Optional.ofNullable(recurrence.from())
			.filter((from) -> isBetweenStartAndEnd(recurrence, now))
			.flatMap((from) -> firstAtOrAfter(recurrence, from))
			.filter((first) -> !first.isAfter(now) && first.isAfter(now.minus(DueJob.LATE_THRESHOLD)))
			.orElse(null);
	}

	/**
	 * Whether a time lies between the schedule's start and end, both inclusive.
	 */
	static boolean isBetweenStartAndEnd(Recurrence recurrence, Instant time) {
		Instant from = recurrence.from();
		Instant until = recurrence.until();
		return (from == null || !time.isBefore(from)) && (until == null || !time.isAfter(until));
	}

	/**
	 * Return the latest planned time that is not after {@code now}. This is a binary
	 * search, because millions of planned times may have passed since the first.
	 */
	static Instant latestDueTime(Recurrence recurrence, Instant first, Instant now) {
		Instant latest = first;
		Instant end = now;
		while (nextUpTo(recurrence, latest, now).isPresent()) {
			Instant middle = latest.plus(Duration.between(latest, end).dividedBy(2));
			Optional<Instant> next = nextUpTo(recurrence, middle, now);
			if (next.isPresent()) {
				latest = next.get();
			}
			else {
				end = middle;
			}
		}
		return latest;
	}

	private static Optional<Instant> nextUpTo(Recurrence recurrence, Instant after, Instant limit) {
		return recurrence.findNext(after).filter((next) -> !next.isAfter(limit));
	}

}
