package dev.workhorse.autoconfigure.actuate;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the form for payloads and answers sends what was entered, and changes
 * nothing else.
 */
@Tag(Kind.BROWSER)
@NullUnmarked
class PayloadFormPageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Office.class,
			"management.endpoint.workhorse.startable-types=letter,ledger,parcel,visit");

	private final Browser browser = page.browser();

	private final Jobs jobs = page.bean(Jobs.class);

	@AfterEach
	void restoreTheTimeZone() throws Exception {
		useTimeZone("");
	}

	@Test
	void emptiedListsAndClearedFieldsDoNotGetTheirDefaults() throws Exception {
		copy("letter", Map.of("cc", List.of("bob"), "footer", "Yours", "subject", "Hello", "routing",
				Map.of("via", List.of("Rome")), "address", Map.of("street", "Main", "floors", List.of())));
		for (String item : List.of("cc 1", "via 1")) {
			this.browser.click("Remove the last");
			Polling.await("the removal").until(() -> !this.browser.text().contains(item));
		}
		for (String field : List.of("footer", "subject", "street")) {
			this.browser.fill(field, "");
		}
		page.inspect("copy-emptied");
		assertThat(start("Start the copy").payload()).contains("\"cc\": []", "\"via\": []", "\"footer\": null",
				"\"subject\": \"\"", "\"address\": null");
	}

	@Test
	void emptyFormStartsAJobWithTheDefaults() throws Exception {
		newJob("letter");
		this.browser.fill("footer", "never mind");
		this.browser.fill("footer", "");
		assertThat(start("Start the job").payload()).contains("\"archive\"", "\"Regards\"", "\"routing\": null");
	}

	@Test
	void uneditedMembersStayAsTheyAre() throws Exception {
		useTimeZone("Europe/Berlin");
		JobDetails original = copy("ledger",
				new Ledger("before", Long.MAX_VALUE, new BigDecimal("0.10000000000000000010"),
						OffsetDateTime.parse("0026-03-01T00:00:01.123456789-09:30"), LocalTime.parse("10:15:30.5"),
						Arrays.asList("", null, " a\r\n\"b\": 1 "), Arrays.asList(null, new Address("", null)),
						new Routing(null),
						Map.of("__proto__", Map.of("rate", new BigDecimal("1.10")), "empty", Map.of())));
		this.browser.fill("title", "after");
		assertThat(start("Start the copy").payload()).isEqualTo(original.payload().replace("before", "after"));
	}

	@Test
	void requiredMemberThatTheOriginalLacksNeedsNoInput() throws Exception {
		copy("ledger", Map.of("title", "before"));
		this.browser.fill("title", "after");
		assertThat(start("Start the copy").payload()).contains("\"after\"", "\"id\": 0");
		JobDetails withoutPayload = copy("ledger", null);
		assertThat(start("Start the copy").payload()).isEqualTo(withoutPayload.payload());
	}

	@Test
	void payloadWithAComputedMemberIsEditedAsJsonAndItsMistakesAreNamed() throws Exception {
		copy("parcel", new Parcel("Rome", 5));
		assertThat(this.browser.awaitText("Payload (JSON)")).doesNotContain("Discard the JSON");
		this.browser.fill("Payload", "{\"grams\": 5,}");
		assertThat(validationMessage()).contains("position 12");
		this.browser.fill("Payload", "{\"grams\": 5, \"grams\": 6}");
		expectRefusal("Start the copy", "a repeated name at line 1, column 21");
		this.browser.fill("Payload", "{\"city\": \"Rome\", \"grams\": 2147483648, \"heavy\": false}");
		expectRefusal("Start the copy",
				"Payload.grams must be a whole number but was outside -2147483648 to 2147483647");
		page.inspect("copy-out-of-range");
		this.browser.fill("Payload", "{\"grams\": 5, \"heavy\": false}");
		expectRefusal("Start the copy", "Payload.city must be text but was missing");
		this.browser.fill("Payload", "{\"city\": \"Rome\", \"grams\": 5000, \"heavy\": false}");
		assertThat(start("Start the copy").payload()).contains("5000", "\"heavy\": true");
	}

	@Test
	void yearMustHaveFourDigits() throws Exception {
		newJob("visit");
		for (String year : List.of("26", "202", "20266")) {
			pressKeys("start", "0101" + year + "\t1200A");
			assertThat(validationMessage()).isEqualTo("Enter the year with four digits.");
			pressKeys("day", "0101" + year);
			assertThat(validationMessage()).isEqualTo("Enter the year with four digits.");
		}
		pressKeys("start", "01012026");
		pressKeys("day", "01012026");
		assertThat(start("Start the job").payload()).contains("\"2026-01-01\"");
	}

	@ParameterizedTest
	@CsvSource({ "Europe/Berlin, +01:00", "America/St_Johns, -03:30", "UTC, Z" })
	void answerHasTheOffsetOfTheBrowser(String zone, String offset) throws Exception {
		useTimeZone(zone);
		UUID job = answerAnInvitation();
		pressKeys("start", "03032030\t1200A");
		page.confirm("Send the answer");
		this.browser.awaitText("The answer was sent.");
		assertThat(StartableShop.await(this.jobs, job, JobState.SUCCEEDED).result())
			.contains("2030-03-03T00:00" + offset);
	}

	@Test
	void emptyAnswerIsRefusedAsEmpty() throws Exception {
		answerAnInvitation();
		expectRefusal("Send the answer", "but was an empty object");
	}

	private UUID answerAnInvitation() throws Exception {
		UUID job = page.bean(Queue.class).enqueue("invitation", 1);
		StartableShop.await(this.jobs, job, JobState.WAITING);
		page.open("job/" + job).click("Answer…");
		return job;
	}

	private void useTimeZone(String zone) throws Exception {
		this.browser.call("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
	}

	private void newJob(String type) throws Exception {
		page.open("jobs").click("New job…");
		this.browser.choose("Job type", type);
	}

	private JobDetails copy(String type, Object payload) throws Exception {
		JobDetails job = StartableShop.await(this.jobs, page.bean(Queue.class).enqueue(type, payload),
				JobState.SUCCEEDED);
		page.open("job/" + job.id()).click("Copy…");
		return job;
	}

	private JobDetails start(String button) throws Exception {
		List<UUID> before = StartableShop.ids(this.jobs);
		page.confirm(button);
		this.browser.awaitText("was started.");
		List<UUID> started = StartableShop.ids(this.jobs).stream().filter((id) -> !before.contains(id)).toList();
		assertThat(started).hasSize(1);
		return StartableShop.await(this.jobs, started.get(0), JobState.SUCCEEDED);
	}

	private void expectRefusal(String button, String message) throws Exception {
		page.confirm(button);
		this.browser.awaitText(message);
		assertThat(this.browser.takeComplaints()).allMatch((complaint) -> complaint.contains("status of 400"));
	}

	/**
	 * Type into a control for dates, which takes no pasted text.
	 */
	private void pressKeys(String label, String keys) throws Exception {
		this.browser.focus(label);
		for (int i = 0; i < keys.length(); i++) {
			char key = keys.charAt(i);
			this.browser.call("Input.dispatchKeyEvent",
					(key == '\t') ? Map.of("type", "keyDown", "key", "Tab", "windowsVirtualKeyCode", 9)
							: Map.of("type", "keyDown", "text", String.valueOf(key)));
		}
	}

	private String validationMessage() throws Exception {
		return this.browser.run("document.activeElement.validationMessage").asText();
	}

	static class Letter {

		public List<String> cc = List.of("archive");

		public String footer = "Regards";

		@NotNull
		public String subject = "News";

		public Routing routing;

		public Address address;

	}

	record Routing(List<String> via) {
	}

	record Address(@NotNull String street, List<Integer> floors) {
	}

	record Ledger(String title, long id, BigDecimal amount, OffsetDateTime booked, LocalTime closing,
			List<String> notes, List<Address> addresses, Routing routing, Map<String, Map<String, BigDecimal>> more) {
	}

	record Parcel(@NotNull String city, Integer grams) {

		@JsonProperty
		boolean isHeavy() {
			return this.grams > 1_000;
		}

	}

	record Visit(LocalDate day, OffsetDateTime start) {
	}

	static class Handlers {

		@JobHandler("letter")
		void send(Letter letter) {
		}

		@JobHandler("ledger")
		void book(Ledger ledger) {
		}

		@JobHandler("parcel")
		void ship(Parcel parcel) {
		}

		@JobHandler("visit")
		void plan(Visit visit) {
		}

		@JobHandler("invitation")
		String invite(JobContext job) {
			return job.awaitSignal("reply", Visit.class, Duration.ofDays(1)).start().toString();
		}

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Office {

		@Bean
		Handlers handlers() {
			return new Handlers();
		}

	}

}
