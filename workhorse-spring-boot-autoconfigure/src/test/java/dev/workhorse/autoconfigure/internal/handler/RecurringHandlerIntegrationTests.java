package dev.workhorse.autoconfigure.internal.handler;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.recurring.Occurrence;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.recurring.RecurringJob;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for handler methods that recur.
 */
@ExtendWith(OutputCaptureExtension.class)
class RecurringHandlerIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private static ApplicationContextRunner application() {
		return TestJobStore.application(database);
	}

	@Test
	void methodRunsAgainAndAgainAndGetsTheOccurrence() {
		application().withUserConfiguration(Shop.class).run((context) -> {
			List<Occurrence> seen = context.getBean(Shop.class).seen;
			Polling.await("three runs").until(() -> seen.size() >= 3);
			assertThat(seen.get(1).previous()).isEqualTo(seen.get(0).planned());
			assertThat(seen).extracting(Occurrence::name).containsOnly("tick");
		});
	}

	@ParameterizedTest
	@CsvSource({ "'', , Z", "'', Europe/Berlin, +01:00", "Asia/Tokyo, Europe/Berlin, +09:00" })
	@Tag(Kind.EXHAUSTIVE)
	void localTimesAreReadInTheZoneOfTheSchedule(String zone, String defaultZone, String offset) {
		application().withUserConfiguration(Sale.class)
			.withPropertyValues("sale.zone=" + zone)
			.with((runner) -> (defaultZone != null)
					? runner.withPropertyValues("workhorse.recurring.zone=" + defaultZone) : runner)
			.run((context) -> assertThat(context.getBean(RecurringJobs.class).find("sale").orElseThrow().recurrence())
				.returns(Instant.parse("2130-01-02T00:00:00" + offset), Recurrence::from)
				.returns(Instant.parse("2130-01-09T18:30:00" + offset), Recurrence::until));
	}

	@Test
	void declaredScheduleThatNeverRunsFailsTheStart() {
		application().withUserConfiguration(NeverRuns.class)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("never runs"));
	}

	@Test
	void attributesAndPlaceholdersAreDeclared(CapturedOutput output) {
		application().withUserConfiguration(Shop.class)
			.withPropertyValues("shop.zone=America/New_York", "shop.off=-")
			.run((context) -> {
				RecurringJobs recurringJobs = context.getBean(RecurringJobs.class);
				RecurringJob report = recurringJobs.find("nightly").orElseThrow();
				assertThat(report.type()).isEqualTo("report");
				assertThat(report.queue()).isEqualTo("reports");
				assertThat(report.recurrence().cron()).isEqualTo("0 0 3 * * *");
				assertThat(report.recurrence().zone()).isEqualTo(ZoneId.of("America/New_York"));
				assertThat(report.recurrence().overlap()).isTrue();
				assertThat(report.recurrence().catchUp()).isFalse();
				assertThat(recurringJobs.find("weekly").orElseThrow().recurrence().every())
					.isEqualTo(Duration.ofDays(7));
				assertThat(recurringJobs.find("off")).isEmpty();
			});
		assertThat(output).contains("Recurring job 'without a zone' runs next at ")
			.doesNotContain("Recurring job 'nightly' runs");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void startAndEndAreDeclaredAndMayHavePassed(CapturedOutput output) {
		application().withUserConfiguration(Campaign.class).run((context) -> {
			RecurringJobs recurringJobs = context.getBean(RecurringJobs.class);
			assertThat(recurringJobs.find("coming").orElseThrow().nextTimes())
				.containsExactly(Instant.parse("2130-01-01T05:00:00Z"), Instant.parse("2130-01-06T05:00:00Z"));
			assertThat(recurringJobs.find("past").orElseThrow().hasEnded()).isTrue();
			assertThat(recurringJobs.find("switched off")).isEmpty();
		});
		assertThat(output).doesNotContain("counts its days in UTC");
	}

	@Test
	void zoneOfThePropertiesIsTheDefault(CapturedOutput output) {
		application().withUserConfiguration(Shop.class)
			.withPropertyValues("workhorse.recurring.zone=Asia/Tokyo")
			.run((context) -> assertThat(
					context.getBean(RecurringJobs.class).find("without a zone").orElseThrow().recurrence().zone())
				.isEqualTo(ZoneId.of("Asia/Tokyo")));
		assertThat(output).doesNotContain("runs next at");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void scheduleThatSkipsMonthsIsWarnedOfAtStartAndOncePerExpressionAtRunTime(CapturedOutput output) {
		application().withUserConfiguration(BothDays.class).run((context) -> {
			assertThat(output).containsOnlyOnce("skips months")
				.containsPattern("WARN.*Recurring job 'copied' skips months: .*'0 0 6 2-31 \\* MON'");
			RecurringJobs recurringJobs = context.getBean(RecurringJobs.class);
			for (String name : List.of("ada", "grace")) {
				recurringJobs.put(name, "audit", null, Recurrence.cron("0 0 6 15 * FRI"));
				recurringJobs.remove(name);
			}
			assertThat(output).contains("'ada' skips months").doesNotContain("'grace' skips months");
		});
	}

	@ParameterizedTest
	@ValueSource(classes = { BadCron.class, Never.class, BadZone.class, BadInterval.class, Neither.class, Both.class,
			DelayWithCron.class, DelayWithOverlap.class, EndBeforeStart.class, UnreadableStart.class, WithPayload.class,
			Twice.class, InTwoHandlers.class })
	@Tag(Kind.EXHAUSTIVE)
	void badInputEndsTheStart(Class<?> configuration) {
		application().withUserConfiguration(configuration)
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining(configuration.getAnnotation(Says.class).value()));
	}

	@Retention(RetentionPolicy.RUNTIME)
	@interface Says {

		String value();

	}

	static class Shop {

		final List<Occurrence> seen = new CopyOnWriteArrayList<>();

		@JobHandler("tick")
		@Recurring(every = "PT1S")
		void tick(Occurrence occurrence) {
			this.seen.add(occurrence);
		}

		@JobHandler("report")
		@Recurring(name = "nightly", cron = "0 0 3 * * *", zone = "${shop.zone:UTC}", queue = "reports", overlap = true,
				catchUp = false)
		@Recurring(name = "weekly", every = "P7D")
		@Recurring(name = "off", cron = "${shop.off:-}")
		@Recurring(name = "without a zone", cron = "0 0 4 * * *")
		void report(@Nullable String title) {
		}

	}

	static class Sale {

		@JobHandler("sale")
		@Recurring(every = "1h30m", zone = "${sale.zone}", from = "2130-01-02", until = "2130-01-09 18:30")
		void announce() {
		}

	}

	static class NeverRuns {

		@JobHandler("bad")
		@Recurring(cron = "@monthly", from = "2130-03-05T00:00Z", until = "2130-03-19T00:00Z")
		void handle() {
		}

	}

	static class Campaign {

		@JobHandler("advertise")
		@Recurring(name = "coming", every = "5d", from = "2130-01-01T06:00+01:00", until = "${end:2130-01-10T00:00Z}")
		@Recurring(name = "past", cron = "0 0 6 1 * MON", until = "2020-01-01T00:00Z")
		@Recurring(name = "switched off", fixedDelay = "-")
		void advertise() {
		}

	}

	static class BothDays {

		@JobHandler("audit")
		@Recurring(name = "copied", cron = "0 0 6 1 * MON")
		@Recurring(name = "first Monday", cron = "0 0 6 1-7 * MON")
		void audit() {
		}

	}

	@Says("'0 0 25 * * *', whose hours '25' cannot be read")
	static class BadCron {

		@JobHandler("bad")
		@Recurring(cron = "0 0 25 * * *")
		void handle() {
		}

	}

	@Says("'0 0 0 30 2 *', which never fires")
	static class Never {

		@JobHandler("bad")
		@Recurring(cron = "0 0 0 30 2 *")
		void handle() {
		}

	}

	@Says("'zone' must be a time zone such as Europe/Berlin")
	static class BadZone {

		@JobHandler("bad")
		@Recurring(cron = "@daily", zone = "Europe/Munich")
		void handle() {
		}

	}

	@Says("'every' must be a duration such as 15m, 90d or PT1H but was '15'")
	static class BadInterval {

		@JobHandler("bad")
		@Recurring(every = "15")
		void handle() {
		}

	}

	@Says("exactly one of 'cron', 'every' and 'fixedDelay'")
	static class Neither {

		@JobHandler("bad")
		@Recurring
		void handle() {
		}

	}

	@Says("exactly one of 'cron', 'every' and 'fixedDelay'")
	static class Both {

		@JobHandler("bad")
		@Recurring(cron = "@daily", every = "PT1S")
		void handle() {
		}

	}

	@Says("exactly one of 'cron', 'every' and 'fixedDelay'")
	static class DelayWithCron {

		@JobHandler("bad")
		@Recurring(cron = "@daily", fixedDelay = "5s")
		void handle() {
		}

	}

	@Says("'overlap' must be false with 'fixedDelay'")
	static class DelayWithOverlap {

		@JobHandler("bad")
		@Recurring(fixedDelay = "5s", overlap = true)
		void handle() {
		}

	}

	@Says("'until' must be at or after 'from'")
	static class EndBeforeStart {

		@JobHandler("bad")
		@Recurring(every = "1h", from = "2030-01-02T00:00Z", until = "2030-01-01T00:00Z")
		void handle() {
		}

	}

	@Says("'from' must be a date such as")
	static class UnreadableStart {

		@JobHandler("bad")
		@Recurring(every = "1h", from = "01.02.2030")
		void handle() {
		}

	}

	@Says("requires a payload, but @Recurring provides none")
	static class WithPayload {

		@JobHandler("bad")
		@Recurring(cron = "@daily")
		void handle(String payload) {
		}

	}

	@Says("'bad' twice")
	static class Twice {

		@JobHandler("bad")
		@Recurring(cron = "@daily")
		@Recurring(cron = "@hourly")
		void handle() {
		}

	}

	@Says("Two handlers declare recurring job 'same'")
	static class InTwoHandlers {

		@JobHandler("one")
		@Recurring(name = "same", cron = "@daily")
		void one() {
		}

		@JobHandler("two")
		@Recurring(name = "same", cron = "@hourly")
		void two() {
		}

	}

}
