package dev.workhorse.internal.recurring;

import java.time.Instant;

import dev.workhorse.PrintableText;
import dev.workhorse.internal.observation.Repeats;
import dev.workhorse.recurring.Recurrence;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of schedules that are valid, but probably run less often than their authors
 * expect.
 */
final class ScheduleWarnings {

	/** Applications switch this logger off by its name, so it has a public one. */
	private static final Logger logger = LoggerFactory.getLogger(Recurrence.class);

	private final Repeats repeats = new Repeats();

	/**
	 * Check a schedule that a handler declares.
	 */
	void check(String name, Recurrence recurrence) {
		DayFields days = DayFields.ifBothAreSet(recurrence);
		if (days != null && days.lookUnintended()) {
			logger.warn("Recurring job '{}' skips months: {}. If this is intended, set logging.level.{}=error",
					PrintableText.of(name), days.explain(Instant.now()), logger.getName());
		}
	}

	/**
	 * Check a schedule that is made at run time. Thousands of them may share an
	 * expression, so each expression is checked once an hour.
	 */
	void checkUnlessRepeated(String name, Recurrence recurrence) {
		if (DayFields.ifBothAreSet(recurrence) != null && this.repeats.count(String.valueOf(recurrence.cron())) == 0) {
			check(name, recurrence);
		}
	}

}
