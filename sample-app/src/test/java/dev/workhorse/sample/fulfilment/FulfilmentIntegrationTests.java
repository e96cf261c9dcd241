package dev.workhorse.sample.fulfilment;

import java.time.Duration;

import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(properties = "sample.feed=false")
@AutoConfigureMockMvc
@Transactional
@Tag(Kind.PROCESS)
class FulfilmentIntegrationTests {

	@Autowired
	private MockMvcTester shop;

	@Autowired
	private JobTester jobs;

	@Test
	void paidOrderIsShippedAndEveryStepIsDoneOnce() {
		assertOutcomeOfFulfilment("accepted");
		this.jobs.runDue();
		pay("other");
		this.jobs.runDue();
		assertSteps("reserved", "charged");
		pay("A-1");
		this.jobs.runDue();
		assertSteps("reserved", "charged", "shipped");
		assertOutcomeOfFulfilment("replayed");
		this.jobs.advance(Duration.ofDays(2));
		assertOutcomeOfFulfilment("accepted");
		this.jobs.advance(Duration.ofHours(1));
		assertSteps("reserved", "charged", "shipped");
	}

	@Test
	void orderThatIsNotPaidInTimeIsReleased() {
		assertOutcomeOfFulfilment("accepted");
		this.jobs.advance(Duration.ofMinutes(14));
		assertSteps("reserved", "charged");
		this.jobs.advance(Duration.ofMinutes(1));
		assertSteps("reserved", "charged", "released");
	}

	@Test
	void repeatDoesNotRestartAnOrderThatWasCharged() {
		assertOutcomeOfFulfilment("accepted");
		this.jobs.runDue();
		assertOutcomeOfFulfilment("replayed");
		assertThat(this.jobs.runDue()).isZero();
	}

	private void assertOutcomeOfFulfilment(String outcome) {
		assertThat(this.shop.post()
			.uri("/fulfilments")
			.contentType(MediaType.APPLICATION_JSON)
			.content("{\"orderId\": \"A-1\", \"article\": \"chair\", \"quantity\": 2}")).hasStatus(HttpStatus.ACCEPTED)
			.bodyJson()
			.extractingPath("$.outcome")
			.isEqualTo(outcome);
	}

	private void pay(String orderId) {
		assertThat(this.shop.post().uri("/payments/{orderId}/settled", orderId)).hasStatus(HttpStatus.ACCEPTED);
	}

	private void assertSteps(String... steps) {
		assertThat(this.shop.get().uri("/fulfilments/A-1")).bodyJson()
			.extractingPath("$.steps")
			.asArray()
			.containsExactly((Object[]) steps);
	}

}
