package dev.workhorse.sample.feed;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.workhorse.sample.RunningSample;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
@Tag(Kind.PROCESS)
class WebhookFeedIntegrationTests {

	private static final int DELIVERIES = 72;

	private static final int TAMPERED = 5;

	@Test
	void everyDeliveryRunsOnceAndAFurtherStartRunsNothing(CapturedOutput output) throws Exception {
		int sent = FeedPlan.of(Delivery.recorded(JsonMapper.shared())).size();
		try (RunningSample sample = RunningSample.start()) {
			String report = awaitReport(output, 1);
			assertThat(report).as("the warning of a pool that is too small").doesNotContain("maximum-pool-size");
			assertRow(report, "deliveries sent", sent);
			assertRow(report, "accepted", DELIVERIES);
			assertRow(report, "replayed", sent - DELIVERIES - TAMPERED);
			assertRow(report, "conflicts", TAMPERED);
			assertRow(report, "jobs run", DELIVERIES);
			assertRow(report, "ran exactly once", DELIVERIES);
			assertThat(report).contains("every one, counted in SQL").doesNotContain("errors");
			assertThat(report).containsPattern("first click +202 +accepted")
				.containsPattern("second click +202 +replayed")
				.containsPattern("another amount +422 +conflict");
			assertThat(report).containsPattern("A-2001 pending +202 +created")
				.containsPattern("A-2001 paid +202 +updated")
				.containsPattern("A-2002 packing +202 +created")
				.containsPattern("A-2002 shipped +202 +created")
				.containsPattern("index Green tea +202 +(updated|created)")
				.containsPattern("jobs +1 +known by the Idempotency-Key")
				.containsPattern("jobs +2 +one for each listener: receipt, stock")
				.containsPattern("occurrences +[1-9]")
				.containsPattern("nodes +1 ")
				.containsPattern("ran twice +0 +none");
			assertThat(sample.count("select count(*) from handled_deliveries")).isEqualTo(DELIVERIES);
			assertThat(sample.count("select count(*) from captures")).isOne();
			assertThat(sample.getJson("/summary").path("ranExactlyOnce").asInt()).isEqualTo(DELIVERIES);
			assertThat(report).containsPattern("first import +202 +accepted")
				.containsPattern("second import +202 +replayed");
			assertRow(report, "members", DELIVERIES);
			assertRow(report, "callbacks", 1);

			sample.restart();
			report = awaitReport(output, 2);
			assertRow(report, "accepted", 0);
			assertRow(report, "callbacks", 1);
			assertRow(report, "replayed", sent - TAMPERED);
			assertRow(report, "conflicts", TAMPERED);
			assertRow(report, "ran exactly once", DELIVERIES);
			assertThat(report).contains(DELIVERIES + " of them accepted before this start");
			assertThat(report).containsPattern("first click +202 +replayed");
			assertThat(sample.count("select count(*) from handled_deliveries")).isEqualTo(DELIVERIES);
			assertThat(sample.count("select count(*) from captures")).isOne();
		}
	}

	private static String awaitReport(CapturedOutput output, int number) {
		String[] parts = Polling.await("report " + number)
			.until(() -> output.getOut().split("Still serving", -1), (reports) -> reports.length > number);
		return parts[number - 1];
	}

	private static void assertRow(String report, String name, long value) {
		Matcher row = Pattern.compile(Pattern.quote(name) + " +(\\d+) ").matcher(report);
		assertThat(row.find()).as("row '%s' of %s", name, report).isTrue();
		assertThat(Long.parseLong(row.group(1))).as("row '%s' of %s", name, report).isEqualTo(value);
	}

}
