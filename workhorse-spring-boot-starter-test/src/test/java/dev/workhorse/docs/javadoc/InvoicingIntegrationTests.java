package dev.workhorse.docs.javadoc;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.docs.javadoc.Invoicing.Billing;
import dev.workhorse.docs.javadoc.Invoicing.BookPayment;
import dev.workhorse.docs.javadoc.Invoicing.SendInvoice;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the examples of the Javadoc, and checks what it says about them.
 */
@Tag(Kind.DOCS)
@JdbcTest
@AutoConfigureWorkhorse
@ContextConfiguration(classes = { Invoicing.class, Billing.class })
class InvoicingIntegrationTests {

	@Autowired
	private Invoicing invoices;

	@Autowired
	private Billing billing;

	@Autowired
	private Queue queue;

	@Autowired
	private JobTester tester;

	@BeforeEach
	void forgetCalls() {
		this.billing.calls.clear();
	}

	@Test
	void approvedInvoiceIsCapturedOnce(@Autowired JobTester jobs) {
		this.invoices.approve(4711);
		this.invoices.approve(4711);
		assertThat(jobs).hasEnqueued("invoice.capture").once();
		assertThat(jobs.runDue()).isEqualTo(1);
	}

	@Test
	void keyExpiresAfterADay() {
		UUID first = this.invoices.approve(1);
		this.tester.advance(Duration.ofHours(23));
		assertThat(this.invoices.approve(1)).isEqualTo(first);
		this.tester.advance(Duration.ofHours(2));
		UUID second = this.invoices.approve(1);
		this.tester.runDue();
		assertThat(this.billing.calls).containsExactly("charge 1 as " + first, "charge 1 as " + second);
	}

	@Test
	void typesShareTheDefaultScope() {
		UUID capture = this.invoices.approve(1);
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> this.queue.enqueue("invoice.settle", 1, EnqueueOptions.idempotencyKey("capture:1")));
		EnqueueOptions scoped = EnqueueOptions.idempotency(Idempotency.key("capture:1").scope("settle"));
		assertThat(this.queue.enqueue("invoice.settle", 1, scoped)).isNotEqualTo(capture);
	}

	@Test
	void optionsDelayTheJobAndHoldItsKeyForAWeek() {
		UUID first = captureLater(this.queue);
		assertThat(this.tester).hasEnqueued("invoice.capture").dueIn(Duration.ofHours(1));
		this.tester.advance(Duration.ofDays(6));
		assertThat(captureLater(this.queue)).isEqualTo(first);
	}

	private static UUID captureLater(Queue queue) {
		Idempotency key = Idempotency.key("4711").scope("capture").ttl(Duration.ofDays(7));
		EnqueueOptions options = EnqueueOptions.idempotency(key).delay(Duration.ofHours(1));
		UUID jobId = queue.enqueue("invoice.capture", 4711, options);
		return jobId;
	}

	@Test
	void payloadChoosesItsQueueAndHowLongItsKeyIsHeld(@Autowired Jobs jobs) {
		// Neither type has a handler here.
		List.of("default", "mail").forEach((name) -> jobs.pause(name, new Audit("ada", "No handler")));
		UUID mail = this.queue.enqueue(new SendInvoice(4711, "ada@example.org"));
		UUID payment = this.queue.enqueue(new BookPayment("4711", 100));
		assertThat(this.tester).hasEnqueued("invoice.send").inQueue("mail");
		assertThat(this.queue.enqueue(new BookPayment("4711", 100))).isEqualTo(payment);
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> this.queue.enqueue(new BookPayment("4711", 200)));
		this.tester.advance(Duration.ofHours(25));
		assertThat(this.queue.enqueue(new SendInvoice(4711, "ada@example.org"))).isEqualTo(mail);
		assertThat(this.queue.enqueue(new BookPayment("4711", 100))).isNotEqualTo(payment);
	}

	@Test
	void chargeIsNotRepeatedAfterTheSleep() {
		UUID job = this.queue.enqueue("invoice.settle", 1);
		this.tester.runDue();
		assertThat(this.billing.calls).containsExactly("charge 1 as " + job);
		this.tester.advance(Duration.ofDays(14));
		assertThat(this.billing.calls).containsExactly("charge 1 as " + job, "archive receipt 1");
	}

	@Test
	void reminderForSixInBerlinRunsOnlyOnRequest() {
		assertThat(this.tester.advance(Duration.ofDays(7))).isZero();
		this.tester.runNext("invoices.remind");
		assertThat(this.billing.calls).singleElement().asString().matches("remind .*T0[45]:00:00Z");
	}

	@Test
	void secondInvokeUpdatesTheWaitingJob(@Autowired Conductor conductor) {
		conductor.invoke("stock.publish", 12, InvokeOptions.latest("product:7"));
		conductor.invoke("stock.publish", 11, InvokeOptions.latest("product:7"));
		assertThat(this.tester).hasEnqueued("stock.publish").once().withPayload(11);
	}

	@Test
	void jobIsCancelledAndFound(@Autowired Jobs jobs) {
		UUID jobId = this.invoices.approve(1);
		jobs.cancel(jobId, new Audit("ada", "The order was withdrawn"));
		JobState state = jobs.find(jobId).orElseThrow().state();
		assertThat(state).isEqualTo(JobState.CANCELLED);
	}

	@Test
	void streamContinuesPastAnEmptyPage(@Autowired Jobs jobs) {
		UUID old = this.queue.enqueue("invoice.settle", 1);
		EnqueueRequest other = new EnqueueRequest("invoice.capture", 2, EnqueueOptions.defaults());
		for (int i = 0; i < 10; i++) {
			this.queue.enqueueAll(Collections.nCopies(1000, other));
		}
		JobFilter filter = JobFilter.all().ofType("invoice.settle");
		List<SearchHit> found = jobs.stream(JobSearch.of(filter)).toList();
		assertThat(found).extracting(JobSummary::id).containsExactly(old);
		assertThat(jobs.list(filter, null, 100).items()).isEmpty();
	}

}
