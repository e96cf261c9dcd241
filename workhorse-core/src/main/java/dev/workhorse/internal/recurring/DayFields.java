package dev.workhorse.internal.recurring;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.internal.api.AcceptedCron;
import dev.workhorse.recurring.Recurrence;
import org.jspecify.annotations.Nullable;

/**
 * Checks the day-of-month and day-of-week fields of a cron expression. In Workhorse a day
 * must match both fields, but in Unix cron only one. An expression that is copied from a
 * crontab can therefore lose most of its runs.
 */
final class DayFields {

	private static final int DAY_OF_MONTH_INDEX = 3;

	private static final int DAY_OF_WEEK_INDEX = 5;

	private static final int MAX_DAYS_IN_MONTH = 31;

	/**
	 * Seven sample months of 31 days, which begin on a Monday, a Tuesday, and so on.
	 */
	private static final List<YearMonth> SAMPLE_MONTHS = IntStream.of(2018, 2019, 2020, 2026, 2021, 2022, 2023)
		.mapToObj((year) -> YearMonth.of(year, 1))
		.toList();

	private final Recurrence recurrence;

	private final List<String> cronFields;

	private DayFields(Recurrence recurrence, List<String> fields) {
		this.recurrence = recurrence;
		this.cronFields = fields;
	}

	/**
	 * Read the day fields of a recurrence.
	 * @return the fields, or {@code null} unless the recurrence has a cron expression
	 * that sets both
	 */
	static @Nullable DayFields ifBothAreSet(Recurrence recurrence) {
		String cron = recurrence.cron();
		List<String> fields = (cron != null) ? List.of(cron.strip().split("\\s+")) : List.of();
		boolean both = fields.size() > DAY_OF_WEEK_INDEX && isRestricted(fields.get(DAY_OF_MONTH_INDEX))
				&& isRestricted(fields.get(DAY_OF_WEEK_INDEX));
		return (both) ? new DayFields(recurrence, fields) : null;
	}

	private static boolean isRestricted(String field) {
		return !field.equals("*") && !field.equals("?");
	}

	/**
	 * Whether both fields restrict the days, and some months have no day that matches
	 * both. A deliberate combination picks a weekday from a range of days, as in
	 * {@code 1-7 * MON}, and so matches in every month.
	 */
	boolean skipsSomeMonths() {
		Recurrence ofMonth = dayOfMonthRecurrence();
		Recurrence ofWeek = AcceptedCron.parse("0 0 0 * * " + this.cronFields.get(DAY_OF_WEEK_INDEX));
		return matchingDays(ofMonth, SAMPLE_MONTHS.get(0)).cardinality() < MAX_DAYS_IN_MONTH && SAMPLE_MONTHS.stream()
			.anyMatch((month) -> !matchingDays(ofMonth, month).intersects(matchingDays(ofWeek, month)));
	}

	/**
	 * Build the warning's text: the next three run dates, and two expressions that
	 * together run when either field matches.
	 */
	String describeSkippedMonths(Instant now) {
		Recurrence endless = AcceptedCron.parse(Objects.requireNonNull(this.recurrence.cron())).zone(zone());
		List<LocalDate> next = Stream.iterate(endless.next(now), (time) -> endless.next(endOfDay(time)))
			.limit(3)
			.map(this::date)
			.toList();
		String otherDays = unmatchedDaysOfMonth();
		return ("its cron expression '%s' requires both the day of the month and the day of the week, so it runs next "
				+ "on %s, %s and %s. Unix cron and JobRunr require only one of them. To run on either day, use two "
				+ "schedules, '%s' and '%s'%s")
			.formatted(this.recurrence.cron(), next.get(0), next.get(1), next.get(2),
					cronWithField(DAY_OF_WEEK_INDEX, "*"),
					cronWithField(DAY_OF_MONTH_INDEX, Objects.requireNonNullElse(otherDays, "*")),
					(otherDays != null) ? "" : ", which both run on a day that matches both");
	}

	private LocalDate date(Instant time) {
		return LocalDate.ofInstant(time, zone());
	}

	private Instant endOfDay(Instant time) {
		return date(time).plusDays(1).atStartOfDay(zone()).toInstant().minusSeconds(1);
	}

	private ZoneId zone() {
		return Objects.requireNonNullElse(this.recurrence.zone(), ZoneOffset.UTC);
	}

	/**
	 * Return the days of the month that the day-of-month field does not match, as a cron
	 * field.
	 * @return the field, or {@code null} if those days differ from month to month
	 */
	private @Nullable String unmatchedDaysOfMonth() {
		if (this.cronFields.get(DAY_OF_MONTH_INDEX).contains("L")
				|| this.cronFields.get(DAY_OF_MONTH_INDEX).contains("W")) {
			return null;
		}
		BitSet others = matchingDays(dayOfMonthRecurrence(), SAMPLE_MONTHS.get(0));
		others.flip(1, MAX_DAYS_IN_MONTH + 1);
		List<String> ranges = new ArrayList<>();
		int first = others.nextSetBit(1);
		while (first > 0) {
			int last = others.nextClearBit(first) - 1;
			ranges.add((first == last) ? String.valueOf(first) : first + "-" + last);
			first = others.nextSetBit(last + 1);
		}
		return String.join(",", ranges);
	}

	private String cronWithField(int index, String field) {
		List<String> changed = new ArrayList<>(this.cronFields);
		changed.set(index, field);
		return String.join(" ", changed);
	}

	private Recurrence dayOfMonthRecurrence() {
		return AcceptedCron.parse("0 0 0 " + this.cronFields.get(DAY_OF_MONTH_INDEX) + " * *");
	}

	private static BitSet matchingDays(Recurrence atMidnight, YearMonth month) {
		BitSet days = new BitSet();
		Instant start = month.atDay(1).atStartOfDay().toInstant(ZoneOffset.UTC);
		Stream.iterate(atMidnight.next(start.minusSeconds(1)), atMidnight::next)
			.map((time) -> LocalDate.ofInstant(time, ZoneOffset.UTC))
			.takeWhile((date) -> YearMonth.from(date).equals(month))
			.forEach((date) -> days.set(date.getDayOfMonth()));
		return days;
	}

}
