package dev.workhorse.sample.orders;

import java.time.Duration;

import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Race;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MockMvcTester.MockMvcRequestBuilder;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(properties = "sample.feed=false")
@AutoConfigureMockMvc
@Transactional
@Tag(Kind.PROCESS)
class OrdersIntegrationTests {

	@Autowired
	private MockMvcTester shop;

	@Autowired
	private JobTester jobs;

	@Autowired
	private JdbcClient jdbc;

	@Test
	void doubleClickGetsTheSameJobAndOneCapture() {
		Object job = job(order("A-1", "12.50"), "accepted");
		assertThat(job(order("A-1", "12.50"), "replayed")).isEqualTo(job);
		this.jobs.runDue();
		assertThat(job(order("A-1", "12.5"), "replayed")).as("the same amount, written differently").isEqualTo(job);
		this.jobs.runDue();
		assertThat(this.jobs).hasEnqueued("invoice.capture").withKey("click-A-1").once();
		this.jobs.advance(Duration.ofDays(31));
		assertThat(job(order("A-1", "12.50"), "accepted")).as("after the key has expired").isNotEqualTo(job);
		assertThat(this.jobs.runDue()).isOne();
		assertThat(count("captures", "A-1")).isOne();
	}

	@Test
	@Transactional(propagation = Propagation.NOT_SUPPORTED)
	void sixteenClicksAtOnceMakeOneOrderAndOneCapture() {
		Race.Outcomes<MvcTestResult> clicks = Race.of(16).run(() -> order("race", "80.00"));
		assertThat(clicks.failures()).isEmpty();
		assertThat(clicks.values()).hasSize(16)
			.allSatisfy((answer) -> assertThat(answer).hasStatus(HttpStatus.ACCEPTED));
		this.jobs.runDue();
		assertThat(this.jobs).hasEnqueued("invoice.capture").once();
		assertThat(count("orders", "race")).isOne();
		assertThat(count("captures", "race")).isOne();
	}

	@Test
	void anotherAmountIsRefusedAndChangesNothing() {
		Object job = job(order("A-1", "12.50"), "accepted");
		assertProblem(order("A-1", "99.00"), HttpStatus.UNPROCESSABLE_CONTENT, "idempotency-key-reused");
		assertThat(job(order("A-1", "12.50"), "replayed")).isEqualTo(job);
		assertThat(count("orders", "A-1")).isOne();
	}

	@Test
	void orderWithoutAKeyIsRefused() {
		assertProblem(request("{\"orderId\": \"A-1\", \"customer\": \"Ada\", \"amount\": 1}").exchange(),
				HttpStatus.BAD_REQUEST, "idempotency-key-missing");
		assertThat(this.jobs).hasEnqueuedNothing();
	}

	@ParameterizedTest
	@ValueSource(strings = { "{}", "not json", "{\"orderId\": \"\", \"customer\": \"Ada\", \"amount\": 1}",
			"{\"orderId\": \"x\", \"customer\": \"Ada\", \"amount\": 0}",
			"{\"orderId\": \"x\", \"customer\": \"Ada\", \"amount\": 1.234}",
			"{\"orderId\": \"x\", \"customer\": \"Ada\", \"amount\": \"much\"}" })
	void badInputIsAProblemAndStoresNothing(String body) {
		assertThat(request(body).header("Idempotency-Key", "bad")).hasStatus(HttpStatus.BAD_REQUEST)
			.hasContentType(MediaType.APPLICATION_PROBLEM_JSON);
		assertThat(this.jobs).hasEnqueuedNothing();
	}

	@Test
	void problemNamesTheFieldsThatAreWrong() {
		assertThat(request("{\"orderId\": \"x\", \"amount\": -1}").header("Idempotency-Key", "bad")).bodyJson()
			.extractingPath("$.errors")
			.asMap()
			.containsOnlyKeys("amount", "customer");
	}

	private MvcTestResult order(String orderId, String amount) {
		return request("{\"orderId\": \"%s\", \"customer\": \"Ada\", \"amount\": %s}".formatted(orderId, amount))
			.header("Idempotency-Key", "\"click-%s\"".formatted(orderId))
			.exchange();
	}

	private MockMvcRequestBuilder request(String json) {
		return this.shop.post().uri("/orders").contentType(MediaType.APPLICATION_JSON).content(json);
	}

	private static Object job(MvcTestResult answer, String outcome) {
		assertThat(answer).hasStatus(HttpStatus.ACCEPTED).bodyJson().extractingPath("$.outcome").isEqualTo(outcome);
		return assertThat(answer).bodyJson().extractingPath("$.jobId").actual();
	}

	private static void assertProblem(MvcTestResult answer, HttpStatus status, String type) {
		assertThat(answer).hasStatus(status)
			.hasContentType(MediaType.APPLICATION_PROBLEM_JSON)
			.bodyJson()
			.extractingPath("$.type")
			.isEqualTo("urn:problem-type:" + type);
	}

	private long count(String table, String orderId) {
		return this.jdbc.sql("select count(*) from " + table + " where order_id = ?")
			.param(orderId)
			.query(Long.class)
			.single();
	}

}
