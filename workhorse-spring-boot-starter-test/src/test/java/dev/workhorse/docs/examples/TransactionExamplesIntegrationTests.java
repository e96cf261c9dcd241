package dev.workhorse.docs.examples;

import java.math.BigDecimal;
import java.time.Duration;

import dev.workhorse.docs.examples.InvoiceHandlers.Invoice;
import dev.workhorse.test.CrashTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the examples of enqueueing in a transaction and of transactional handlers.
 */
class TransactionExamplesIntegrationTests extends LearningExamples {

	private static final Invoice INVOICE = new Invoice("4711", BigDecimal.TEN);

	private static final PaymentBookings.Payment PAYMENT = new PaymentBookings.Payment("pay-1", "4711", BigDecimal.TEN);

	@BeforeEach
	void createTables() {
		this.jdbc.execute("create temporary table invoice as select '4711' as number, 'draft' as state, 0.0 as paid");
		this.jdbc.execute("create temporary table booking (id text primary key)");
	}

	@CrashTest
	void approvedInvoiceIsChargedOnce(@Autowired InvoiceApprovals approvals) {
		approvals.approve(INVOICE);
		this.jobs.advance(Duration.ofDays(30));
		approvals.approve(INVOICE);
		this.jobs.runDue();
		assertThat(this.outside.calls()).containsExactly("charge 10");
	}

	@Test
	void rollbackLeavesADraftAndNoJob(@Autowired InvoiceApprovals approvals,
			@Autowired PlatformTransactionManager manager) {
		TransactionTemplate transaction = new TransactionTemplate(manager);
		transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
		transaction.executeWithoutResult((status) -> {
			approvals.approve(INVOICE);
			status.setRollbackOnly();
		});
		assertThat(this.jdbc.queryForObject("select state from invoice", String.class)).isEqualTo("draft");
		assertThat(this.jobs).hasEnqueuedNothing();
	}

	@CrashTest
	void twoJobsBookAndMailTheirPaymentOnce() {
		this.queue.enqueue("payment.book", PAYMENT);
		this.queue.enqueue("payment.book", PAYMENT);
		this.jobs.runDue();
		assertThat(this.jdbc.queryForObject("select paid from invoice", Integer.class)).isEqualTo(10);
		assertThat(this.outside.calls()).containsExactly("mail 4711");
	}

}
