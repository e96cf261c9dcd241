package dev.workhorse.docs.billing;

import java.time.Duration;

import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.CrashTest;
import dev.workhorse.test.JobFailedException;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.times;

@Tag(Kind.DOCS)
// tag::flow[]
@SpringBootTest
@AutoConfigureWorkhorse(strict = true)
@Transactional
class BillingFlowIntegrationTests {

	@Autowired
	private Billing billing;

	@Autowired
	private JobTester jobs;

	@MockitoBean
	private Mails mails;

	@Test
	void customerIsRemindedAfterAMonth() {
		this.billing.send(new Bill(1, "ada@example.com"));
		this.jobs.advance(Duration.ofDays(29));
		then(this.mails).shouldHaveNoInteractions();
		this.jobs.advance(Duration.ofDays(1));
		then(this.mails).should().remind(1, "ada@example.com");
	}
	// end::flow[]

	@Test
	void reminderIsSentAgainWhenTheMailServerWasDown() {
		willThrow(new IllegalStateException("no mail server")).willDoNothing()
			.given(this.mails)
			.remind(anyLong(), any());
		this.billing.send(new Bill(1, "ada@example.com"));
		assertThatExceptionOfType(JobFailedException.class).isThrownBy(() -> this.jobs.advance(Duration.ofDays(30)))
			.havingCause()
			.withMessage("no mail server");
		this.jobs.advance(Duration.ofMinutes(1));
		then(this.mails).should(times(2)).remind(1, "ada@example.com");
	}

	@CrashTest
	void everyAttemptRemindsOfTheSameBill() {
		this.billing.send(new Bill(1, "ada@example.com"));
		this.jobs.advance(Duration.ofDays(30));
		then(this.mails).should(atLeastOnce()).remind(1, "ada@example.com");
		then(this.mails).shouldHaveNoMoreInteractions();
	}

	@Test
	void lateRepeatLeavesAPaidBillAlone(@Autowired Bills bills) {
		this.billing.send(new Bill(1, "ada@example.com"));
		this.jobs.advance(Duration.ofDays(30));
		bills.findById(1L).orElseThrow().pay();
		this.billing.send(new Bill(1, "ada@example.com"));
		assertThat(this.jobs.advance(Duration.ofDays(30))).isZero();
		assertThat(bills.findById(1L).orElseThrow().isPaid()).isTrue();
	}

	// tag::failure[]
	@Test
	void reminderThatNeverSucceedsBecomesADeadLetter() {
		willThrow(new IllegalStateException("no mail server")).given(this.mails).remind(anyLong(), any());
		this.billing.send(new Bill(1, "ada@example.com"));
		this.jobs.ignoringFailures().advance(Duration.ofDays(90));
		assertThat(this.jobs).hasFailed(Billing.RemindCustomer.class).withError(IllegalStateException.class);
	}
	// end::failure[]

	// tag::flow[]

}
// end::flow[]
