package dev.workhorse.recurring;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.support.CronExpression;

/**
 * Computes the run times of a cron expression as local times, without a time zone. Days
 * of the month with {@code L} or {@code W} are matched here, because
 * {@link CronExpression} skips months or goes back in time for them.
 */
final class LocalTimeCron {

	private static final int HOUR_INDEX = 2;

	private static final int DAY_OF_MONTH_INDEX = 3;

	/**
	 * Limits the search for a matching day. It takes at most 40 years until 29 February
	 * falls on the same day of the week again.
	 */
	private static final int MAX_YEARS_TO_SEARCH = 40;

	/**
	 * Yields the times that {@code dayOfMonthFilter} then checks. If that filter does the
	 * matching, this expression allows every day of the month.
	 */
	private final CronExpression candidateTimes;

	private final Predicate<LocalDate> dayOfMonthFilter;

	private final boolean matchesEveryHour;

	LocalTimeCron(CronExpression cron) {
		String[] fields = cron.toString().strip().split("\\s+", -1);
		this.matchesEveryHour = coversEveryHour(fields[HOUR_INDEX]);
		if (fields[DAY_OF_MONTH_INDEX].contains("L") || fields[DAY_OF_MONTH_INDEX].contains("W")) {
			List<Predicate<LocalDate>> matchers = Arrays.stream(fields[DAY_OF_MONTH_INDEX].split(","))
				.map(LocalTimeCron::dayOfMonthMatcher)
				.toList();
			this.dayOfMonthFilter = (date) -> matchers.stream().anyMatch((matcher) -> matcher.test(date));
			fields[DAY_OF_MONTH_INDEX] = "*";
			this.candidateTimes = CronExpression.parse(String.join(" ", fields));
		}
		else {
			this.dayOfMonthFilter = (date) -> true;
			this.candidateTimes = cron;
		}
	}

	boolean matchesEveryHour() {
		return this.matchesEveryHour;
	}

	@Nullable LocalDateTime next(LocalDateTime after) {
		LocalDateTime next = this.candidateTimes.next(after);
		while (next != null && !this.dayOfMonthFilter.test(next.toLocalDate())) {
			if (next.getYear() - after.getYear() > MAX_YEARS_TO_SEARCH) {
				return null;
			}
			next = this.candidateTimes.next(next.with(LocalTime.MAX));
		}
		return next;
	}

	private static boolean coversEveryHour(String field) {
		CronExpression hours = CronExpression.parse("0 0 " + field + " * * *");
		return IntStream.range(0, 24).allMatch((hour) -> matches(hours, LocalDate.EPOCH.atTime(hour, 0)));
	}

	private static Predicate<LocalDate> dayOfMonthMatcher(String part) {
		if (part.equals("LW")) {
			return (date) -> isNearestWeekday(date, date.lengthOfMonth());
		}
		if (part.startsWith("L")) {
			int offset = (part.equals("L")) ? 0 : Integer.parseInt(part.substring(1));
			return (date) -> date.getDayOfMonth() == date.lengthOfMonth() + offset;
		}
		if (part.endsWith("W")) {
			int day = Integer.parseInt(part.substring(0, part.length() - 1));
			return (date) -> day <= date.lengthOfMonth() && isNearestWeekday(date, day);
		}
		CronExpression plain = CronExpression.parse("0 0 0 " + part + " * *");
		return (date) -> matches(plain, date.atStartOfDay());
	}

	private static boolean isNearestWeekday(LocalDate date, int day) {
		int shift = switch (date.withDayOfMonth(day).getDayOfWeek()) {
			case SATURDAY -> (day > 1) ? -1 : 2;
			case SUNDAY -> (day < date.lengthOfMonth()) ? 1 : -2;
			default -> 0;
		};
		return date.getDayOfMonth() == day + shift;
	}

	private static boolean matches(CronExpression cron, LocalDateTime time) {
		return time.equals(cron.next(time.minusNanos(1)));
	}

}
