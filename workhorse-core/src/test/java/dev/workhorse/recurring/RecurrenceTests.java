package dev.workhorse.recurring;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The planned times are those that counting through four years finds.
 */
class RecurrenceTests {

	private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

	private static final Instant END = BEGIN.plus(Duration.ofDays(TestSize.of(365, 1_461)));

	/** In minutes; all times of the expressions are multiples of it. */
	private static final long STEP = 5;

	static Stream<Arguments> zonesAndExpressions() {
		return Stream.of("Europe/Berlin", "America/New_York", "Australia/Lord_Howe", "UTC")
			.flatMap((zone) -> Stream.of(//
					Arguments.of(zone, "0 30 2 * * *",
							minutes((time) -> time.getHour() == 2 && time.getMinute() == 30)),
					Arguments.of(zone, "0 10,40 1,2,3 * * *",
							minutes((time) -> time.getHour() >= 1 && time.getHour() <= 3
									&& (time.getMinute() == 10 || time.getMinute() == 40))),
					Arguments.of(zone, "0 20,35 2 * * SUN",
							minutes((time) -> time.getHour() == 2 && (time.getMinute() == 20 || time.getMinute() == 35)
									&& time.getDayOfWeek().getValue() == 7))));
	}

	private static Predicate<LocalDateTime> minutes(Predicate<LocalDateTime> matches) {
		return matches;
	}

	@ParameterizedTest
	@MethodSource("zonesAndExpressions")
	@Tag(Kind.EXHAUSTIVE)
	void localTimeRunsOnceWhetherItExistsOrNot(String zone, String cron, Predicate<LocalDateTime> matches) {
		TreeSet<Instant> expected = new TreeSet<>();
		LocalDateTime time = LocalDateTime.ofInstant(BEGIN, ZoneId.of(zone)).minusDays(1);
		while (time.getYear() < 2031) {
			if (matches.test(time)) {
				// one in a gap is later by its length, one that exists twice is the first
				expected.add(ZonedDateTime.ofLocal(time, ZoneId.of(zone), null).toInstant());
			}
			time = time.plusMinutes(STEP);
		}
		assertThat(times(Recurrence.cron(cron).zone(zone)))
			.containsExactlyElementsOf(expected.subSet(BEGIN, false, END, false));
	}

	@ParameterizedTest
	@CsvSource({ "Europe/Berlin, 0 0 * * * *, 60", "America/New_York, 0 0 * * * *, 60",
			"Australia/Lord_Howe, 0 0 * * * *, 60", "Europe/Berlin, 0 */20 * * * *, 20",
			"America/New_York, 0 */20 * * * *, 20", "Australia/Lord_Howe, 0 */20 * * * *, 20" })
	@Tag(Kind.EXHAUSTIVE)
	void everyHourFollowsTheClockOnTheWall(String zone, String cron, int minutes) {
		List<Instant> expected = new ArrayList<>();
		for (Instant at = BEGIN.plusSeconds(STEP * 60); at.isBefore(END); at = at.plusSeconds(STEP * 60)) {
			if (at.atZone(ZoneId.of(zone)).getMinute() % minutes == 0) {
				expected.add(at);
			}
		}
		assertThat(times(Recurrence.cron(cron).zone(zone))).containsExactlyElementsOf(expected);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			0 0 22-2 * * ?      | split a range that wraps around, as in 22-23,0-2 or FRI-SUN,MON
			0 0 6 ? * FRI-MON   | split a range that wraps around, as in 22-23,0-2 or FRI-SUN,MON
			0 0 6 1 6,NOV-FEB ? | split a range that wraps around, as in 22-23,0-2 or FRI-SUN,MON
			0 0 22-25 * * ?     | whose hours '22-25' cannot be read
			0 0 6 * * ? 2027    | which has seven fields; leave out the year
			""")
	void refusalOfAQuartzExpressionNamesTheCure(String cron, String cure) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> Recurrence.cron(cron))
			.withMessageContaining(cure + "; correct the request");
	}

	private static List<Instant> times(Recurrence recurrence) {
		List<Instant> times = new ArrayList<>();
		for (Instant at = recurrence.next(BEGIN); at.isBefore(END); at = recurrence.next(at)) {
			times.add(at);
		}
		return times;
	}

	@ParameterizedTest
	@CsvSource({ "Europe/Berlin, 2026-03-29T01:00:00Z, 2026-03-29T01:30:00Z",
			"Europe/Berlin, 2026-03-29T01:29:59Z, 2026-03-29T01:30:00Z",
			"Europe/Berlin, 2026-03-29T01:30:00Z, 2026-03-30T00:30:00Z",
			"Europe/Berlin, 2026-10-25T00:30:00Z, 2026-10-26T01:30:00Z",
			"Europe/Berlin, 2026-10-25T01:15:00Z, 2026-10-26T01:30:00Z" })
	void anyInstantAroundAChangeHasANextTime(String zone, Instant after, Instant next) {
		assertThat(Recurrence.cron("0 30 2 * * *").zone(zone).next(after)).isEqualTo(next);
	}

	@ParameterizedTest
	@CsvSource({ "0 0 0 29 2 *, 2096-02-29, 2104-02-29", "0 0 0 L * *, 2028-01-31, 2028-02-29",
			"0 0 0 ? * MON#2, 2026-12-14, 2027-01-11", "@monthly, 2026-12-01, 2027-01-01" })
	void daysOfTheCalendar(String cron, LocalDate day, LocalDate next) {
		ZoneId zone = ZoneId.of("Europe/Berlin");
		Recurrence recurrence = Recurrence.cron(cron).zone(zone);
		Instant first = day.atStartOfDay(zone).toInstant();
		assertThat(recurrence.next(first.minusSeconds(1))).isEqualTo(first);
		assertThat(recurrence.next(first)).isEqualTo(next.atStartOfDay(zone).toInstant());
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void refusalQuotesOnlyTheEndsOfALongExpression() {
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> Recurrence.cron("x".repeat(9_000) + " * * * * *"))
			.satisfies((ex) -> assertThat(ex.getMessage()).hasSizeLessThan(2_500).contains("x…x", "cannot be read"));
	}

	@Test
	void intervalsAreCountedFromTheEpoch() {
		Recurrence recurrence = Recurrence.every(Duration.ofMinutes(15));
		assertThat(recurrence.next(Instant.parse("2026-12-17T10:07:00.5Z"))).isEqualTo("2026-12-17T10:15:00Z");
		assertThat(recurrence.next(Instant.parse("2026-12-17T10:15:00Z"))).isEqualTo("2026-12-17T10:30:00Z");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "0 6 * * * | write '0 0 6 * * *'", "0 0 25 * * * | hours '25'",
					"0 0 6 * * FOO | day of the week 'FOO'", "0 0 0 30 2 * | never fires", "@dayly | @dayly",
					"0 0 6 * * | MON-FRI" })
	void badExpressionIsRefusedWithThePlaceAndAnExample(String cron, String hint) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> Recurrence.cron(cron))
			.withMessageContaining("'" + cron + "'")
			.withMessageContaining("0 0 6 * * MON-FRI")
			.withMessageContaining(hint);
	}

	@ParameterizedTest
	@ValueSource(strings = { "PT0S", "PT0.5S", "PT1.5S", "P366D", "-PT1S" })
	void badIntervalIsRefused(Duration interval) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> Recurrence.every(interval))
			.withMessageContaining("'every' must be 1 second to 365 days");
	}

	@ParameterizedTest
	@CsvSource({ "every, 09:00, 10:07", "every, 10:07, 10:22", "every, 10:36, 10:37", "every, 10:37,",
			"cron, 09:00, 10:07", "cron, 10:07, 10:37", "cron, 10:37,", "delay, 09:00, 10:07", "delay, 10:00, 10:15",
			"delay, 10:22, 10:37", "delay, 10:23," })
	void timesLieBetweenTheStartAndTheEnd(String kind, String after, String next) {
		Recurrence recurrence = switch (kind) {
			case "every" -> Recurrence.every(Duration.ofMinutes(15));
			case "cron" -> Recurrence.cron("0 7,37 * * * *");
			default -> Recurrence.fixedDelay(Duration.ofMinutes(15));
		};
		Recurrence bounded = recurrence.from(today("10:07")).until(today("10:37")).zone("Europe/Berlin").queue("q");
		assertThat(bounded.findNext(today(after)).orElse(null)).isEqualTo((next != null) ? today(next) : null);
	}

	private static Instant today(String time) {
		return Instant.parse("2026-12-17T" + time + ":00Z");
	}

	@Test
	void nextNamesTheMethodForARecurrenceThatEnds() {
		assertThatExceptionOfType(IllegalStateException.class)
			.isThrownBy(() -> Recurrence.cron("@daily").until(today("10:00")).next(today("09:00")))
			.withMessageContaining("use findNext");
	}

	@Test
	void endBeforeTheStartIsRefusedInEitherOrder() {
		Recurrence daily = Recurrence.cron("@daily");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> daily.from(today("10:00")).until(today("09:00")))
			.withMessageContaining("'until' must be at or after 'from' (2026-12-17T10:00:00Z)");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> daily.until(today("09:00")).from(today("10:00")));
	}

	@Test
	void fixedDelayIsInWholeSecondsAndNeverOverlaps() {
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> Recurrence.fixedDelay(Duration.ofMillis(500)))
			.withMessageContaining("'fixedDelay' must be 1 second to 365 days");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> Recurrence.fixedDelay(Duration.ofSeconds(5)).overlap(true))
			.withMessageContaining("use 'every' instead");
	}

	@Test
	void unknownZoneAndDeadlineAreRefused() {
		Recurrence daily = Recurrence.cron("@daily");
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> daily.zone("Europe/Munich"))
			.withMessageContaining("Europe/Berlin");
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> daily.deadline(END))
			.withMessageContaining("executionTimeout");
	}

}
