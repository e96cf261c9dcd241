package dev.workhorse.docs.billing;

import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.http.MediaType;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;

@WebMvcTest(PaymentController.class)
class PaymentControllerTests {

	@MockitoBean
	private Queue queue;

	@Test
	void paymentIsAnsweredWithItsJob(@Autowired MockMvcTester mvc) {
		UUID job = UUID.randomUUID();
		given(this.queue.enqueue(eq("payment.capture"), any(), any(EnqueueOptions.class))).willReturn(job);
		assertThat(mvc.post()
			.uri("/payments")
			.header("Idempotency-Key", "click-1")
			.contentType(MediaType.APPLICATION_JSON)
			.content("{\"billId\": 1}")).bodyText().contains(job.toString());
	}

}
