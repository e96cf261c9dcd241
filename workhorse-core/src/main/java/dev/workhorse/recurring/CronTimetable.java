package dev.workhorse.recurring;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Collections;
import java.util.regex.Pattern;

import dev.workhorse.InvalidRequestException;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.support.CronExpression;

/**
 * Computes the run times of a cron expression in a time zone. {@link CronExpression} is
 * used only with local times, because with a zone it skips or repeats runs at daylight
 * saving changes. An expression that matches every hour follows the wall clock, and so
 * also runs in both passes of a repeated hour. For any other expression, each local time
 * runs once. A time that does not exist is shifted later by the length of the gap, and a
 * time that exists twice runs at its first occurrence.
 */
final class CronTimetable implements Timetable {

	private static final int FIELD_COUNT = 6;

	private static final String[] FIELD_NAMES = { "seconds", "minutes", "hours", "day of the month", "month",
			"day of the week" };

	private static final Pattern RANGE = Pattern.compile("(\\w+)-(\\w+)");

	private final CronExpression cron;

	private final LocalTimeCron localCron;

	private final boolean matchesEveryHour;

	private CronTimetable(CronExpression cron) {
		this.cron = cron;
		this.localCron = new LocalTimeCron(cron);
		this.matchesEveryHour = this.localCron.matchesEveryHour();
	}

	static CronTimetable parse(String expression) {
		CronExpression cron;
		try {
			cron = CronExpression.parse(expression);
		}
		catch (IllegalArgumentException ex) {
			throw invalidCronException(expression, describeDefect(expression, ex));
		}
		CronTimetable timetable = new CronTimetable(cron);
		if (timetable.localCron.next(LocalDateTime.of(2000, 1, 1, 0, 0)) == null) {
			throw invalidCronException(expression, "which never fires");
		}
		return timetable;
	}

	private static InvalidRequestException invalidCronException(String expression, String defect) {
		return new InvalidRequestException("cron",
				"second, minute, hour, day of the month, month and day of the week, such as 0 0 6 * * MON-FRI",
				"'%s', %s".formatted(expression, defect));
	}

	private static String describeDefect(String expression, IllegalArgumentException ex) {
		String[] fields = fields(expression);
		if (fields.length == FIELD_COUNT - 1) {
			return "which has no seconds; write '0 %s'".formatted(expression.strip());
		}
		if (fields.length == FIELD_COUNT + 1) {
			return "which has seven fields; leave out the year";
		}
		for (int i = 0; i < fields.length && fields.length == FIELD_COUNT; i++) {
			if (!isValidField(i, fields[i])) {
				return "whose %s '%s' cannot be read%s".formatted(FIELD_NAMES[i], fields[i],
						(hasWrappingRange(i, fields[i]))
								? "; split a range that wraps around, as in 22-23,0-2 or FRI-SUN,MON" : "");
			}
		}
		return "which cannot be read: " + ex.getMessage();
	}

	private static boolean isValidField(int index, String field) {
		String[] alone = Collections.nCopies(FIELD_COUNT, "*").toArray(String[]::new);
		alone[index] = field;
		return CronExpression.isValidExpression(String.join(" ", alone));
	}

	/**
	 * Whether a field has a range that wraps around, such as {@code 22-2}. Quartz accepts
	 * such ranges, but Spring does not.
	 */
	private static boolean hasWrappingRange(int index, String field) {
		return RANGE.matcher(field)
			.results()
			.anyMatch((range) -> !isValidField(index, range.group())
					&& isValidField(index, range.group(2) + "-" + range.group(1)));
	}

	private static String[] fields(String expression) {
		return expression.strip().split("\\s+");
	}

	boolean matchesEveryHour() {
		return this.matchesEveryHour;
	}

	String expression() {
		return this.cron.toString();
	}

	/**
	 * Find the next run time by searching each period between two daylight saving changes
	 * separately, because the UTC offset is constant within such a period.
	 */
	@Override
	public @Nullable Instant next(Instant after, ZoneId zone) {
		ZoneRules rules = zone.getRules();
		ZoneOffsetTransition begin = rules.previousTransition(after.plusNanos(1));
		ZoneOffsetTransition end = rules.nextTransition(after);
		// If the last daylight saving change skipped an hour, a run planned in that hour
		// is shifted to after it. Compare that run with the regular ones, and take the
		// earliest.
		Instant shiftedByGap = (begin != null && begin.isGap()) ? next(after, begin.getOffsetBefore(), null, begin)
				: null;
		Instant next = earlier(shiftedByGap, next(after, rules.getOffset(after), begin, end));
		while (end != null && (next == null || next.isAfter(end.getInstant()))) {
			begin = end;
			end = rules.nextTransition(begin.getInstant());
			next = earlier(next, next(after, begin.getOffsetAfter(), begin, end));
		}
		return next;
	}

	/**
	 * Find the next run time within the period between two daylight saving changes, in
	 * which the given offset applies. Return {@code null} if the period has none.
	 */
	private @Nullable Instant next(Instant after, ZoneOffset offset, @Nullable ZoneOffsetTransition begin,
			@Nullable ZoneOffsetTransition end) {
		LocalDateTime from = LocalDateTime.ofInstant(after, offset);
		if (begin != null && from.isBefore(firstLocalTimeAfter(begin))) {
			from = firstLocalTimeAfter(begin).minusNanos(1);
		}
		LocalDateTime next = this.localCron.next(from);
		return (next != null && (end == null || next.isBefore(endOfLocalTimesBefore(end)))) ? next.toInstant(offset)
				: null;
	}

	/**
	 * The first local time that is converted to an instant with the new UTC offset of a
	 * daylight saving change.
	 */
	private LocalDateTime firstLocalTimeAfter(ZoneOffsetTransition change) {
		return (this.matchesEveryHour || change.isGap()) ? change.getDateTimeAfter() : change.getDateTimeBefore();
	}

	/**
	 * The exclusive end of the local times that are converted to instants with the old
	 * UTC offset of a daylight saving change.
	 */
	private LocalDateTime endOfLocalTimesBefore(ZoneOffsetTransition change) {
		return (this.matchesEveryHour || change.isOverlap()) ? change.getDateTimeBefore() : change.getDateTimeAfter();
	}

	private static @Nullable Instant earlier(@Nullable Instant one, @Nullable Instant other) {
		return (one == null || (other != null && other.isBefore(one))) ? other : one;
	}

	@Override
	public String toString() {
		return "'%s'".formatted(this.cron);
	}

}
