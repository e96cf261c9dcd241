package dev.workhorse.internal.recurring;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.observation.Once;
import dev.workhorse.internal.observation.Repeats;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.recurring.Recurrence;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of schedules that are valid, but probably run less often than their authors
 * expect, or at another time.
 */
final class ScheduleWarnings {

	private static final Logger logger = LoggerFactory.getLogger(PostgresRecurringJobs.class);

	private final Repeats checkedCronExpressions = new Repeats();

	/**
	 * Ensures that the hint that a schedule follows UTC is logged only once for cron
	 * expressions, and once for intervals.
	 */
	private final Once loggedZoneNotices = new Once();

	/**
	 * Check a schedule that a handler declares.
	 * @param zoneChosen whether the schedule or the properties name a time zone
	 */
	void warnIfSurprising(String name, Recurrence recurrence, boolean zoneChosen) {
		logIfTiedToUtc(name, recurrence, zoneChosen);
		warnIfMonthsSkipped(PrintableText.of(name), recurrence);
	}

	private static void logIfTiedToUtc(String name, Recurrence recurrence, boolean zoneChosen) {
		Instant next = (isTiedToUtc(recurrence, zoneChosen)) ? recurrence.findNext(Instant.now()).orElse(null) : null;
		if (next != null) {
			logger.info((recurrence.cron() != null)
					? "Recurring job '{}' runs next at {}, which is {} in the zone of this JVM; to choose a time zone, set "
							+ "'zone' or workhorse.recurring.zone"
					: "Recurring job '{}' counts its days in UTC: its next run is {}, which is {} in the zone of this JVM; "
							+ "to choose the time of day, use 'cron' and 'zone'",
					PrintableText.of(name), next, next.atZone(ZoneId.systemDefault()));
		}
	}

	/**
	 * Whether the schedule's time of day follows UTC although its author may expect local
	 * time: an interval of a day or more without a start, or a cron expression with an
	 * hour but no zone.
	 */
	private static boolean isTiedToUtc(Recurrence recurrence, boolean zoneChosen) {
		Duration every = recurrence.every();
		return (every != null) ? every.toDays() > 0 && recurrence.from() == null
				: recurrence.namesHour() && !zoneChosen;
	}

	private static void warnIfMonthsSkipped(Object name, Recurrence recurrence) {
		DayFields days = DayFields.ifBothAreSet(recurrence);
		if (days != null && days.skipsSomeMonths()) {
			SetupWarnings.shared()
				.report(SetupWarning.SKIPPED_MONTHS,
						"Recurring job '{}' skips months: {}. If this is intended, set logging.level.{}=error", name,
						days.describeSkippedMonths(Instant.now()), SetupWarning.SKIPPED_MONTHS.loggerName());
		}
	}

	/**
	 * Check a schedule that is created at run time. Thousands of schedules may share an
	 * expression, so each expression is checked once an hour, and the zone is explained
	 * once. The schedule's name may identify a person, so it is logged but not stored.
	 */
	void warnUnlessAlreadyChecked(String name, Recurrence recurrence, boolean zoneChosen) {
		if (isTiedToUtc(recurrence, zoneChosen)
				&& this.loggedZoneNotices.isFirst((recurrence.cron() != null) ? "cron" : "every")) {
			logIfTiedToUtc(name, recurrence, zoneChosen);
		}
		if (DayFields.ifBothAreSet(recurrence) != null
				&& this.checkedCronExpressions.count(String.valueOf(recurrence.cron())) == 0) {
			warnIfMonthsSkipped(SetupWarnings.logOnly(PrintableText.of(name)), recurrence);
		}
	}

}
