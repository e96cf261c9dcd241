package dev.workhorse.docs.guide;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.docs.guide.PaymentWebhook.Payment;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.CrashTest;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mockito.AdditionalAnswers;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.times;

@Tag(Kind.DOCS)
// tag::test[]
@SpringBootTest
@AutoConfigureWorkhorse(strict = true)
@Import(FakeMailClient.class)
@Transactional
class OrdersIntegrationTests {

	@Autowired
	private Orders orders;

	@Autowired
	private JobTester jobs;

	@Autowired
	private FakeMailClient mails;

	@Autowired
	private JdbcTemplate jdbc;

	@BeforeEach
	void startEmpty() {
		// rolls back with the test, so your own orders stay
		this.jdbc.execute("delete from payment; delete from shop_order");
		this.mails.sent.clear();
	}

	@CrashTest
	void orderIsConfirmedOnce() {
		this.orders.place(1001, "c-7", "ada@example.com");
		this.jobs.advance(Duration.ofDays(30));
		this.orders.place(1001, "c-7", "ada@example.com");
		assertThat(this.jobs.runDue()).isZero();
		assertThat(this.mails.sent.values()).containsExactly("confirmation to ada@example.com");
	}

	@CrashTest
	void unpaidOrderIsRemindedOnce() {
		this.orders.place(1001, "c-7", "ada@example.com");
		this.jobs.advance(Duration.ofDays(4));
		this.jobs.runNext("orders.remind");
		this.jobs.runNext("orders.remind");
		assertThat(this.mails.sent.values()).containsOnlyOnce("reminder to ada@example.com");
	}

	@Test
	void mailIsGivenUpAfterItsLastAttempt() {
		this.orders.place(1001, "c-8", "bob@down.example");
		this.jobs.ignoringFailures().advance(Duration.ofHours(5));
		assertThat(this.jobs).hasFailed(SendMail.class).withError(IllegalStateException.class);
	}
	// end::test[]

	@MockitoSpyBean
	private FakeMailClient client;

	@Autowired
	private WebApplicationContext context;

	@Autowired
	private PaymentWebhook webhook;

	@Autowired
	private Jobs operations;

	@Test
	void everyAttemptSendsTheSameIdForAboutFourHours() {
		assertThat(MockMvcTester.from(this.context).put().uri("/orders/2?customer=c-8&email=bob@down.example"))
			.hasStatusOk();
		assertThat(this.jobs.ignoringFailures().advance(Duration.ofHours(4))).isEqualTo(9);
		assertThat(this.jobs.ignoringFailures().advance(Duration.ofHours(1))).isOne();
		then(this.client).should(times(10)).send("order-2-confirmation", "bob@down.example", "confirmation");
	}

	@Test
	void invalidAddressIsNotRetried() {
		willAnswer(AdditionalAnswers.answerVoid(new MailClient()::send)).given(this.client).send(any(), any(), any());
		this.orders.place(3, "c-9", "nobody");
		assertThat(this.jobs.ignoringFailures().advance(Duration.ofDays(1))).isOne();
		assertThat(this.jobs).hasFailed(SendMail.class).withError(PermanentFailureException.class);
	}

	@Test
	void redeliveryGetsTheFirstJobAndOtherValuesAreRefused() throws Exception {
		this.orders.place(1, "c-7", "ada@example.com");
		String first = pay(1250).getResponse().getContentAsString();
		this.jobs.advance(Duration.ofDays(6));
		assertThat(pay(1250)).hasStatusOk().bodyText().isEqualTo(first);
		assertThat(pay(9999)).hasStatus(409);
		assertThat(this.jobs.runDue()).isZero();
		assertThat(paid()).isEqualTo(1250);
	}

	@CrashTest
	void redeliveryAfterTheKeyHasExpiredBooksNothing() {
		this.orders.place(1, "c-7", "ada@example.com");
		UUID first = this.webhook.receive(new Payment("pay_81", "c-7", 1, 1250));
		this.jobs.advance(Duration.ofDays(8));
		assertThat(this.webhook.receive(new Payment("pay_81", "c-7", 1, 1250))).isNotEqualTo(first);
		assertThat(this.jobs.runDue()).isOne();
		assertThat(paid()).isEqualTo(1250);
	}

	@Test
	void bookingThatFailsBetweenItsWritesIsMadeOnceByItsRetry() {
		this.orders.place(1, "c-7", "ada@example.com");
		this.jdbc.execute("alter table shop_order add constraint unpaid check (paid = 0)");
		UUID booking = this.webhook.receive(new Payment("pay_81", "c-7", 1, 1250));
		this.jobs.ignoringFailures().runDue();
		assertThat(this.operations.find(booking).orElseThrow().state()).isEqualTo(JobState.SCHEDULED);
		this.jdbc.execute("alter table shop_order drop constraint unpaid");
		this.jobs.advance(Duration.ofMinutes(1));
		assertThat(paid()).isEqualTo(1250);
	}

	@Test
	void paymentThatOvertakesItsOrderIsBookedLater() {
		this.webhook.receive(new Payment("pay_81", "c-7", 1, 1250));
		this.jobs.ignoringFailures().runDue();
		this.orders.place(1, "c-7", "ada@example.com");
		this.jobs.advance(Duration.ofMinutes(1));
		assertThat(paid()).isEqualTo(1250);
	}

	@Test
	void neitherNewNorPaidOrdersAreReminded() {
		this.orders.place(1, "c-7", "ada@example.com");
		this.jobs.advance(Duration.ofDays(2));
		assertThat(this.jobs.runNext("orders.remind")).isOne();
		this.webhook.receive(new Payment("pay_81", "c-7", 1, 1250));
		this.jobs.advance(Duration.ofDays(2));
		assertThat(this.jobs.runNext("orders.remind")).isOne();
	}

	@Test
	void pauseOfACustomerHoldsHerMailsAndPayments() {
		this.operations.partPauses().pause(QueuePart.ofKey("default", "c-7"), new Audit("grace", "test"));
		this.orders.place(1, "c-7", "ada@example.com");
		this.orders.place(2, "c-8", "bob@example.com");
		assertThat(pay(1250)).hasStatusOk();
		this.jobs.advance(Duration.ofDays(4));
		this.jobs.runNext("orders.remind");
		assertThat(this.mails.sent).containsOnlyKeys("order-2-confirmation", "order-2-reminder");
		assertThat(paid()).isZero();
	}

	private MvcTestResult pay(long cents) {
		return MockMvcTester.from(this.context)
			.post()
			.uri("/payments")
			.contentType(MediaType.APPLICATION_JSON)
			.content("{\"paymentId\": \"pay_81\", \"customer\": \"c-7\", \"orderId\": 1, \"cents\": %d}"
				.formatted(cents))
			.exchange();
	}

	private Long paid() {
		return this.jdbc.queryForObject("select paid from shop_order where id = 1", Long.class);
	}

	// tag::test[]

}
// end::test[]
