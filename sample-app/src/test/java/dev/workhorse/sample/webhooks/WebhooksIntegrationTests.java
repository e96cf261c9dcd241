package dev.workhorse.sample.webhooks;

import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(properties = "sample.feed=false")
@AutoConfigureMockMvc
@Transactional
@Tag(Kind.PROCESS)
class WebhooksIntegrationTests {

	private static final String STAR = """
			{"action": "created", "repository": {"id": 9007199254740993, "full_name": "octo-org/octo-repo"}}""";

	@Autowired
	private MockMvcTester shop;

	@Autowired
	private JobTester jobs;

	@Test
	void deliveryIsAcceptedAndHandledOnceHoweverOftenItComes() {
		Object job = job(deliver(STAR), "accepted");
		assertThat(job(deliver(STAR), "replayed")).isEqualTo(job);
		this.jobs.runDue();
		assertThat(job(deliver(STAR), "replayed")).isEqualTo(job);
		this.jobs.runDue();
		assertThat(this.jobs).hasEnqueued("github.delivery").withKey("delivery-1").once();
		assertThat(this.shop.get().uri("/summary")).bodyJson()
			.hasPathSatisfying("$.jobs", (jobs) -> assertThat(jobs).isEqualTo(1))
			.hasPathSatisfying("$.ranExactlyOnce", (jobs) -> assertThat(jobs).isEqualTo(1))
			.hasPathSatisfying("$.events.star", (jobs) -> assertThat(jobs).isEqualTo(1))
			.hasPathSatisfying("$.repositories['octo-org/octo-repo']", (jobs) -> assertThat(jobs).isEqualTo(1));
	}

	@Test
	void orderOfPropertiesAndWhiteSpaceDoNotMatter() {
		Object job = job(deliver(STAR), "accepted");
		assertThat(job(deliver("""
				{ "repository": { "full_name": "octo-org/octo-repo",
				  "id": 9007199254740993 }, "action": "created" }"""), "replayed")).isEqualTo(job);
	}

	@Test
	void sameIdWithAnotherBodyIsAConflict() {
		Object job = job(deliver(STAR), "accepted");
		MvcTestResult other = deliver(STAR.replace("9007199254740993", "9007199254740992"));
		assertProblem(other, HttpStatus.CONFLICT);
		assertThat(other).bodyText().doesNotContain("delivery-1");
		assertThat(other).bodyJson()
			.hasPathSatisfying("$.scope", (scope) -> assertThat(scope).isEqualTo("github"))
			.hasPathSatisfying("$.existingJobId", (existing) -> assertThat(existing).isEqualTo(job))
			.hasPathSatisfying("$.payloadPointers[0]",
					(pointer) -> assertThat(pointer).isEqualTo("/body/repository/id"));
	}

	@Test
	void missingHeadersAreAProblem() {
		assertProblem(deliver(null, "star", STAR), HttpStatus.BAD_REQUEST).contains("X-GitHub-Delivery");
		assertProblem(deliver("delivery-1", null, STAR), HttpStatus.BAD_REQUEST).contains("X-GitHub-Event");
		assertThat(this.jobs).hasEnqueuedNothing();
	}

	@Test
	void keyOutOfBoundsIsAProblemThatDoesNotShowIt() {
		assertProblem(deliver("k".repeat(513), "star", STAR), HttpStatus.BAD_REQUEST).contains("\"field\":\"key\"")
			.doesNotContain("kkkk");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "{", "[]", "\"text\"", "{\"nul\": \"\\u0000\"}" })
	void bodyThatIsNoJsonObjectForADatabaseIsAProblem(String body) {
		assertProblem(deliver(body), HttpStatus.BAD_REQUEST);
		assertThat(this.jobs).hasEnqueuedNothing();
	}

	@Test
	void homeSaysWhatToTry() {
		assertThat(this.shop.get().uri("/")).bodyText()
			.contains("/orders", "/webhooks/github", "/summary", "/actuator/workhorse");
	}

	private MvcTestResult deliver(String body) {
		return deliver("delivery-1", "star", body);
	}

	private MvcTestResult deliver(String id, String event, String body) {
		var request = this.shop.post().uri("/webhooks/github").contentType(MediaType.APPLICATION_JSON).content(body);
		if (id != null) {
			request.header("X-GitHub-Delivery", id);
		}
		if (event != null) {
			request.header("X-GitHub-Event", event);
		}
		return request.exchange();
	}

	private static Object job(MvcTestResult answer, String outcome) {
		assertThat(answer).hasStatus(HttpStatus.ACCEPTED).bodyJson().extractingPath("$.outcome").isEqualTo(outcome);
		return assertThat(answer).bodyJson().extractingPath("$.jobId").actual();
	}

	private static AbstractStringAssert<?> assertProblem(MvcTestResult answer, HttpStatus status) {
		return assertThat(answer).hasStatus(status).hasContentType(MediaType.APPLICATION_PROBLEM_JSON).bodyText();
	}

}
