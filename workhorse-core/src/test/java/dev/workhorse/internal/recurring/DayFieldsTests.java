package dev.workhorse.internal.recurring;

import java.time.Duration;
import java.time.Instant;

import dev.workhorse.recurring.Recurrence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DayFields}.
 */
class DayFieldsTests {

	private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

	@ParameterizedTest
	@ValueSource(strings = { "1 * MON", "1,15 * FRI", "1 * MON-FRI", "L * 5", "25 DEC mon-fri", "1-6 * MON",
			"1-6 * TUE", "1-6 * WED", "1-6 * THU", "1-6 * FRI", "1-6 * SAT", "1-6 * SUN", "29 2 MON", "15W * MON",
			"1 * MON#1" })
	void fieldsThatDoNotMeetInEveryMonthLookUnintended(String days) {
		DayFields fields = fields(days);
		assertThat(fields.skipsSomeMonths()).isTrue();
		assertThat(fields.describeSkippedMonths(NOW)).contains(days);
	}

	@ParameterizedTest
	@ValueSource(strings = { "1-7 * MON", "8-14 * 2", "1-7,15-21 * FRI", "1,2,3,4,5,6,7 * SUN", "25-31 3,10 SUN",
			"25-31 * FRI", "1-15 * MON-FRI", "1-3 * MON-FRI", "*/2 * MON", "1 * MON-SUN", "1-31 * FRI#5",
			"LW * MON-FRI" })
	void idiomsLookIntended(String days) {
		assertThat(fields(days).skipsSomeMonths()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "0 0 6 1 * *", "0 0 6 1 * ?", "0 0 6 ? * MON", "0 0 6 * * FRI#5", "@weekly", "@monthly" })
	void oneFieldAloneIsNotChecked(String cron) {
		assertThat(DayFields.ifBothAreSet(Recurrence.cron(cron))).isNull();
	}

	@Test
	void intervalIsNotChecked() {
		assertThat(DayFields.ifBothAreSet(Recurrence.every(Duration.ofDays(1)))).isNull();
	}

	@Test
	void explanationNamesTheNextDaysInTheZoneAndTwoSchedulesThatDoNotOverlap() {
		Recurrence recurrence = Recurrence.cron("0 */5 6 1 * MON").zone("Asia/Tokyo");
		assertThat(DayFields.ifBothAreSet(recurrence).describeSkippedMonths(NOW))
			.contains("runs next on 2027-02-01, 2027-03-01 and 2027-11-01.")
			.endsWith("use two schedules, '0 */5 6 1 * *' and '0 */5 6 2-31 * MON'");
		assertThat(fields("2,15,31 * FRI").describeSkippedMonths(NOW))
			.endsWith("'0 0 6 2,15,31 * *' and '0 0 6 1,3-14,16-30 * FRI'");
	}

	@Test
	void explanationSaysWhenTheTwoSchedulesOverlap() {
		assertThat(fields("L * FRI").describeSkippedMonths(NOW))
			.endsWith("'0 0 6 L * *' and '0 0 6 * * FRI', which both run on a day that matches both");
	}

	private static DayFields fields(String days) {
		return DayFields.ifBothAreSet(Recurrence.cron("0 0 6 " + days));
	}

}
