package dev.workhorse.docs;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.TimeZone;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.github.kagkarlsson.scheduler.task.ExecutionComplete;
import com.github.kagkarlsson.scheduler.task.schedule.CronSchedule;
import com.github.kagkarlsson.scheduler.task.schedule.CronStyle;
import com.github.kagkarlsson.scheduler.task.schedule.Schedule;
import com.github.kagkarlsson.scheduler.task.schedule.Schedules;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import org.jobrunr.scheduling.JobScheduler;
import org.jobrunr.storage.InMemoryStorageProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quartz.CronScheduleBuilder;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;

import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Holds what <em>Move from another scheduler</em> says about cron expressions to the
 * times that each scheduler computes.
 */
@Tag(Kind.COMPATIBILITY)
class PeerCronTests {

	private static final Instant START = Instant.parse("2027-01-01T00:00:00Z").minusSeconds(1);

	private static final Instant END = Instant.parse("2028-01-01T00:00:00Z");

	private final TimeZone zoneOfTheJvm = TimeZone.getDefault();

	@BeforeEach
	void useUtc() {
		TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
	}

	@AfterEach
	void restoreZone() {
		TimeZone.setDefault(this.zoneOfTheJvm);
	}

	@Test
	void othersDefaultToTheZoneOfTheJvmAndWorkhorseToUtc() {
		TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
		List<Instant> inTokyo = runs(Recurrence.cron("0 0 6 * * ?").zone("Asia/Tokyo")::next);
		assertThat(inTokyo).first().isEqualTo(Instant.parse("2027-01-01T21:00:00Z"));
		assertThat(
				List.of(spring("0 0 6 * * ?"), jobRunr("0 6 * * *"), dbScheduler("0 0 6 * * ?"), quartz("0 0 6 * * ?")))
			.containsOnly(inTokyo);
		assertThat(workhorse("0 0 6 * * ?")).first().isEqualTo(Instant.parse("2027-01-01T06:00:00Z"));
	}

	@Test
	void jobRunrRunsOnEitherDayAndWorkhorseOnlyOnBoth() {
		assertThat(jobRunr("0 0 6 1 * MON")).hasSize(61);
		assertThat(workhorse("0 0 6 1 * MON")).hasSize(3);
	}

	@Test
	void twoSchedulesHaveExactlyTheRunsOfJobRunr() {
		assertThat(Stream.concat(workhorse("0 0 6 1 * *").stream(), workhorse("0 0 6 2-31 * MON").stream()))
			.containsExactlyInAnyOrderElementsOf(jobRunr("0 0 6 1 * MON"));
	}

	@Test
	void firstMondayOfTheMonthIsNoIdiomInJobRunr() {
		assertThat(workhorse("0 0 6 1-7 * MON")).hasSize(12);
		assertThat(jobRunr("0 0 6 1-7 * MON")).hasSize(124);
	}

	@Test
	void jobRunrRequiresBothDaysIfAFieldBeginsWithAnAsterisk() {
		assertThat(jobRunr("0 0 6 */2 * MON")).isEqualTo(workhorse("0 0 6 */2 * MON"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "0 0 6 1 * MON", "0 0 6 1-7 * MON", "0 0 6 * * 2", "0 0 6 * * MON-FRI", "0 0 6 L * *",
			"0 0 6 ? * FRI#3", "@monthly" })
	void springAndDbSchedulerReadAnExpressionAsWorkhorseDoes(String cron) {
		assertThat(spring(cron)).isEqualTo(workhorse(cron));
		assertThat(dbScheduler(cron)).isEqualTo(workhorse(cron));
	}

	@Test
	void unixStyleOfDbSchedulerRunsOnEitherDay() {
		assertThat(dbScheduler(new CronSchedule("0 6 1 * MON", ZoneOffset.UTC, CronStyle.UNIX)))
			.isEqualTo(jobRunr("0 6 1 * MON"));
	}

	@Test
	void fiveFieldsOfJobRunrNeedTheSeconds() {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> workhorse("0 6 * * 2"));
		assertThat(workhorse("0 0 6 * * 2")).isEqualTo(jobRunr("0 6 * * 2"));
	}

	@ParameterizedTest
	@CsvSource({ "0 0 6 ? * 2, 0 0 6 ? * MON", "0 0 6 ? * 6L, 0 0 6 ? * FRIL", "0 0 6 ? * 6#3, 0 0 6 ? * FRI#3" })
	void numbersOfWeekdaysDifferInQuartzAndNamesDoNot(String numbered, String named) {
		assertThat(quartz(numbered)).isEqualTo(workhorse(named)).isNotEqualTo(workhorse(numbered));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			0 0 22-2 * * ?    | 0 0 22-23,0-2 * * ?
			0 0 6 ? * FRI-MON | 0 0 6 ? * FRI-SUN,MON
			0 0 6 * * ? *     | 0 0 6 * * ?
			""")
	void wrappingRangesAndTheYearOfQuartzAreRefusedAndCanBeRewritten(String there, String here) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> workhorse(there));
		assertThat(workhorse(here)).isEqualTo(quartz(there));
	}

	@Test
	void stepsOfWeekdaysCountFromSundayInJobRunrAndQuartzAndFromMondayHere() {
		assertThat(List.of(jobRunr("0 0 6 * * */2"), quartz("0 0 6 ? * */2")))
			.containsOnly(workhorse("0 0 6 * * SUN,TUE,THU,SAT"));
		assertThat(workhorse("0 0 6 * * */2")).isEqualTo(workhorse("0 0 6 * * MON,WED,FRI,SUN"));
	}

	@Test
	void quartzRefusesBothDays() {
		assertThatRuntimeException().isThrownBy(() -> quartz("0 0 6 1 * MON"))
			.withStackTraceContaining("both a day-of-week AND a day-of-month");
	}

	@Test
	void springSkipsALocalTimeThatDoesNotExistAndWorkhorseRunsItLater() {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
		Instant halfPastThree = Instant.parse("2027-03-28T01:30:00Z");
		assertThat(runs(Recurrence.cron("0 30 2 * 3 *").zone("Europe/Berlin")::next)).hasSize(31)
			.contains(halfPastThree);
		assertThat(spring("0 30 2 * 3 *")).hasSize(30).doesNotContain(halfPastThree);
	}

	private static List<Instant> workhorse(String cron) {
		return runs(Recurrence.cron(cron)::next);
	}

	private static List<Instant> spring(String cron) {
		CronTrigger trigger = new CronTrigger(cron);
		return runs((last) -> trigger.nextExecution(new SimpleTriggerContext(last, last, last)));
	}

	private static List<Instant> jobRunr(String cron) {
		try (InMemoryStorageProvider storage = JobRunrTests.storage()) {
			new JobScheduler(storage).<JobRunrReports>scheduleRecurrently(cron, (reports) -> reports.sendDaily());
			return runs(storage.getRecurringJobs().get(0)::getNextRun);
		}
	}

	private static List<Instant> dbScheduler(String cron) {
		return dbScheduler(Schedules.cron(cron));
	}

	private static List<Instant> dbScheduler(Schedule schedule) {
		return runs((last) -> schedule.getNextExecutionTime(ExecutionComplete.simulatedSuccess(last)));
	}

	private static List<Instant> quartz(String cron) {
		Trigger trigger = TriggerBuilder.newTrigger()
			.startAt(START)
			.withSchedule(CronScheduleBuilder.cronSchedule(cron))
			.build();
		return runs((last) -> trigger.getFireTimeAfter(Date.from(last)).toInstant());
	}

	private static List<Instant> runs(UnaryOperator<Instant> next) {
		List<Instant> runs = Stream.iterate(next.apply(START), END::isAfter, next).toList();
		assertThat(runs).isNotEmpty();
		return runs;
	}

}
