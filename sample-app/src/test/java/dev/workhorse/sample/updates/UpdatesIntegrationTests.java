package dev.workhorse.sample.updates;

import java.time.Duration;
import java.util.List;

import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(properties = "sample.feed=false")
@AutoConfigureMockMvc
@Transactional
@Tag(Kind.PROCESS)
class UpdatesIntegrationTests {

	@Autowired
	private MockMvcTester shop;

	@Autowired
	private JobTester jobs;

	@Autowired
	private JdbcClient jdbc;

	@Test
	void orderThatIsPaidBeforeItsUpdateRanRunsOnceWithPaid() {
		assertOutcome(status("A-1", "pending", "1h"), "created");
		assertOutcome(status("A-1", "paid", "0s"), "updated");
		this.jobs.runDue();
		assertThat(done()).containsExactly("paid");
		assertOutcome(status("A-1", "shipped", "0s"), "created");
		this.jobs.runDue();
		assertThat(done()).containsExactly("paid", "shipped");
	}

	@Test
	void customerIsSynchronisedOnceAMinute() {
		assertOutcome(post("/customers/Ada/sync", ""), "created");
		assertOutcome(post("/customers/Ada/sync", ""), "throttled");
		assertOutcome(post("/customers/Bob/sync", ""), "created");
		this.jobs.advance(Duration.ofMinutes(1));
		assertOutcome(post("/customers/Ada/sync", ""), "created");
	}

	@Test
	void productIsIndexedOnceWithItsLatestName() {
		assertOutcome(name("Tea"), "created");
		assertOutcome(name("Green tea"), "updated");
		assertOutcome(name("Green tea, loose"), "updated");
		this.jobs.advance(Duration.ofSeconds(2));
		assertThat(done()).containsExactly("Green tea, loose");
	}

	@Test
	void badUpdateIsAProblem() {
		assertThat(status("", "paid", "0s")).hasStatus(HttpStatus.BAD_REQUEST);
		assertThat(status("A-3", "paid", "400d")).hasStatus(HttpStatus.BAD_REQUEST);
		assertThat(this.jobs).hasEnqueuedNothing();
	}

	private MvcTestResult status(String orderId, String status, String delay) {
		return post("/order-status?delay=" + delay,
				"{\"orderId\": \"%s\", \"status\": \"%s\"}".formatted(orderId, status));
	}

	private MvcTestResult name(String name) {
		return post("/products", "{\"productId\": \"P-1\", \"name\": \"%s\"}".formatted(name));
	}

	private MvcTestResult post(String uri, String json) {
		return this.shop.post().uri(uri).contentType(MediaType.APPLICATION_JSON).content(json).exchange();
	}

	private static void assertOutcome(MvcTestResult answer, String outcome) {
		assertThat(answer).hasStatus(HttpStatus.ACCEPTED).bodyJson().extractingPath("$.outcome").isEqualTo(outcome);
	}

	private List<String> done() {
		return this.jdbc.sql("select value from updates_done order by job_id").query(String.class).list();
	}

}
