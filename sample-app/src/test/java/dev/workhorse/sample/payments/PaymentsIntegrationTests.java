package dev.workhorse.sample.payments;

import java.math.BigDecimal;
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
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(properties = "sample.feed=false")
@AutoConfigureMockMvc
@Transactional
@Tag(Kind.PROCESS)
class PaymentsIntegrationTests {

	@Autowired
	private MockMvcTester shop;

	@Autowired
	private JobTester jobs;

	@Test
	void paymentReportedTwiceIsHandledOnceByEachListener() {
		assertThat(pay("12.50")).hasStatus(HttpStatus.ACCEPTED);
		assertThat(pay("12.50")).hasStatus(HttpStatus.ACCEPTED);
		this.jobs.advance(Duration.ofDays(2));
		assertThat(pay("12.50")).hasStatus(HttpStatus.ACCEPTED);
		assertThat(this.jobs).hasEnqueued("receipt.send").once();
		assertThat(this.jobs).hasEnqueued("stock.reserve")
			.withPayload(new OrderPaid("P-1", new BigDecimal("12.50")))
			.once();
		assertThat(this.shop.get().uri("/payments/P-1/effects")).bodyText().contains("receipt", "stock");
	}

	@Test
	void badPaymentIsAProblemAndPublishesNothing() {
		assertThat(pay("-1")).hasStatus(HttpStatus.BAD_REQUEST);
		this.jobs.runDue();
		assertThat(this.jobs).hasEnqueuedNothing();
	}

	private MvcTestResult pay(String amount) {
		return this.shop.post()
			.uri("/payments")
			.contentType(MediaType.APPLICATION_JSON)
			.content("{\"orderId\": \"P-1\", \"amount\": %s}".formatted(amount))
			.exchange();
	}

}
