package dev.workhorse.autoconfigure.actuate;

import java.io.IOException;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import com.fasterxml.jackson.databind.JsonNode;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.operations.JobHistory;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The overview's hour, day and week, after an outage of the payment provider two nights
 * ago.
 */
@Tag(Kind.BROWSER)
class HistoryPageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Shop.class, "workhorse.retention.interval=1h");

	private static ZonedDateTime night;

	@BeforeAll
	static void runTheOutageAndMoveItIntoThePast() {
		Queue queue = page.bean(Queue.class);
		for (int order = 0; order < 12; order++) {
			queue.enqueue("invoice.capture", order, EnqueueOptions.defaults().tags("order:" + order).maxAttempts(3));
			queue.enqueue("sms.send", order);
		}
		queue.enqueue("invoice.capture", -1, EnqueueOptions.defaults().tags("paid-in-cash"));
		JobHistory history = page.bean(Jobs.class).history();
		Polling.await("the outage")
			.until(() -> history.last(Duration.ofHours(1)).total(),
					(all) -> all.failed() == 12 && all.postponements() == 12 && all.succeeded() == 1);
		// A node that stops stores its figures.
		page.bean(Workhorse.class).stop(Duration.ZERO);
		JdbcTemplate jdbc = page.bean(JdbcTemplate.class);
		ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
		night = now.minusDays(2).withHour(23).withMinute(10);
		moveBack(jdbc, Duration.between(night, now));
		PastFigures.store(jdbc, "invoice.capture", 6, 300);
		PastFigures.store(jdbc, "mail.send", 40, 80);
		PastFigures.store(jdbc, "report.render", 0.2, 45_000);
		for (int type = 0; type < 9; type++) {
			PastFigures.store(jdbc, "com.example.shop.warehouse.InventoryListener.onStockChanged" + type, 1, 5);
		}
	}

	// An id begins with the time of acceptance.
	private static void moveBack(JdbcTemplate jdbc, Duration time) {
		jdbc.execute(
				"""
						update workhorse.job set id = {id}, created_at = created_at - {time};
						update workhorse.job_run set job_id = {job_id};
						update workhorse.job_outcome
						set job_id = {job_id}, started_at = started_at - {time}, finished_at = finished_at - {time};
						update workhorse.job_event
						set job_id = {job_id}, at = at - {time},
						    details = case kind when 'postponed' then details || jsonb_build_object('since', at - {time}) else details end;
						update workhorse.type_history set at = date_trunc('minute', at - {time})"""
					.replace("{time}", "interval '" + time.toSeconds() + " seconds'")
					.replaceAll("\\{(\\w*id)}",
							"cast('%012x' || substr(replace(cast($1 as text), '-', ''), 13) as uuid)"
								.formatted(night.toInstant().toEpochMilli())));
	}

	@Test
	void operatorFindsWhatWentWrongTwoNightsAgo() throws Exception {
		Browser browser = page.open("");
		assertThat(browser.awaitText("The last hour")).contains("No failures");
		page.inspect("history-hour");
		browser.click("Week");
		assertThat(browser.awaitText("The last 7 days")).contains("36 failed attempts", "12 failed jobs",
				"12 postponements");
		page.inspect("history-week");
		String weekday = night.getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.UK);
		browser.click(weekday.substring(0, 3));
		browser.awaitText(weekday);
		assertThat(firstTypes(browser)).startsWith("invoice.capture", "sms.send", "mail.send");
		assertThat(browser.run("document.querySelectorAll('.chart svg')[1].ariaLabel").asText())
			.contains("Highest failed attempts: 36, " + weekday.substring(0, 3));
		page.inspect("history-day");
		browser.click("36");
		assertThat(browser.awaitText("order:11")).contains("IOException").doesNotContain("paid-in-cash", "sms.send");
		page.inspect("history-jobs");
	}

	@Test
	void periodWithoutAnEndLastsUntilNowAndLeadsToPostponedJobs() throws Exception {
		Browser browser = page.open("overview?from=" + night.minusHours(1).toInstant());
		assertThat(browser.awaitText("12 postponements")).doesNotContain("The last hour");
		browser.run("document.querySelector('.types .warn a').click()");
		assertThat(browser.awaitText("12 jobs found")).contains("with a postponement");
	}

	@Test
	void otherDayHasNoneOfTheFailuresOrTheirJobs() throws Exception {
		Browser browser = page.open("overview?last=7d");
		String weekday = night.getDayOfWeek().getDisplayName(TextStyle.SHORT, Locale.UK);
		browser.click(weekday);
		browser.click("‹");
		assertThat(browser.awaitText(weekday + " ›")).contains("No failures");
		assertThat(firstTypes(browser)).doesNotContain("sms.send");
		browser.click("invoice.capture");
		browser.awaitText("No jobs found");
	}

	@Test
	void daysOfAHalfHourZoneDoNotOverlap() throws Exception {
		Browser browser = Browser.shared();
		browser.call("Emulation.setTimezoneOverride", Map.of("timezoneId", "Asia/Kolkata"));
		try {
			page.open("overview?last=7d");
			browser.click("Today");
			browser.click("‹");
			browser.awaitText("›");
			assertThat(browser.text()).contains(", from 00:30");
			String hours = "document.querySelector('.plot svg').viewBox.baseVal.width";
			assertThat(browser.run(hours).asInt()).isEqualTo(24);
		}
		finally {
			browser.call("Emulation.setTimezoneOverride", Map.of("timezoneId", ""));
		}
	}

	@Test
	void failedJobsOfAPeriodAreThoseThatEndedInItAndStayFindableAfterwards() throws Exception {
		Browser browser = page
			.open("overview?from=" + night.minusHours(1).toInstant() + "&until=" + night.plusHours(2).toInstant());
		browser.awaitText("12 failed jobs");
		browser.run("document.querySelector('.types [data-name=failed] a').click()");
		browser.awaitText("12 jobs found");
		page.bean(JdbcTemplate.class)
			.update("update workhorse.job_outcome set finished_at = finished_at + interval '5 hours' where state = 'failed'");
		browser.awaitText("They may have been run again");
		browser.click("Show all jobs with a failure");
		browser.awaitText("12 jobs found");
	}

	@Test
	void wrongPeriodLeavesTheRestOfTheOverview() throws Exception {
		Browser browser = page.open("overview?last=99");
		assertThat(browser.awaitText("needs a unit")).contains("Requests in the last hour");
		browser.click("Hour");
		browser.awaitText("The last hour");
		assertThat(browser.takeComplaints()).allMatch((complaint) -> complaint.contains("400"));
	}

	@Test
	void tableIsSortedByAColumnAndShowsAllTypesOnRequest() throws Exception {
		Browser browser = page.open("overview?last=1d");
		browser.awaitText("The last 24 hours");
		assertThat(firstTypes(browser)).hasSize(10).startsWith("mail.send");
		browser.click("ran p95");
		browser.click("Show all 12 types");
		browser.awaitText("Show the first 10");
		assertThat(firstTypes(browser)).hasSize(12).startsWith("report.render", "invoice.capture", "mail.send");
	}

	@Test
	void pointerShowsTheValuesOfAStep() throws Exception {
		Browser browser = page.open("overview?last=1d");
		browser.awaitText("The last 24 hours");
		JsonNode plot = browser.run("document.querySelector('.plot').getBoundingClientRect().toJSON()");
		browser.call("Input.dispatchMouseEvent",
				Map.of("type", "mouseMoved", "x", plot.path("x").asInt() + 40, "y", plot.path("y").asInt() + 40));
		Polling.await("the values")
			.until(() -> browser.run("document.querySelector('.readout')?.innerText ?? ''").asText(),
					(text) -> text.matches("(?s)\\w{3} \\d\\d:\\d\\d–\\d\\d:\\d\\d\nsucceeded [\\d,]+\naccepted .*"));
		browser.screenshot("history-pointer");
	}

	@Test
	void requestOfTheCurrentMinuteIsDrawnAsADot() throws Exception {
		page.bean(Queue.class).enqueue("mail.send", 99);
		Browser browser = page.open("");
		browser.awaitText("The last hour");
		assertThat(browser.run("document.querySelector('.dots.accepted').getAttribute('d')").asText())
			.startsWith("M60.5 ");
	}

	@Test
	void periodThatIsNoLongerKeptSaysSo() throws Exception {
		page.open("overview?from=2020-01-01&until=2020-01-02").awaitText("There are figures only for the last 8 days.");
	}

	private static List<String> firstTypes(Browser browser) throws Exception {
		return browser
			.run("[...document.querySelectorAll('.types td.main > a')].map((cell) => cell.innerText).join('\\n')")
			.asText()
			.lines()
			.toList();
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Shop {

		@JobHandler(value = "invoice.capture", retryPolicy = "fixed:PT0.01S")
		void capture(int order) throws IOException {
			if (order >= 0) {
				throw new IOException("Connection refused");
			}
		}

		@JobHandler("sms.send")
		void sms(int order) {
			throw RetryLaterException.withoutAttempt("503 from the gateway", Duration.ofHours(1));
		}

	}

}
