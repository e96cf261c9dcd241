package dev.workhorse.docs.examples;

import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.Jobs;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ContextConfiguration;

/**
 * Gives the tests of the learning pages one application context to share.
 */
@JdbcTest
@AutoConfigureWorkhorse(strict = true)
@ContextConfiguration(classes = { Outside.class, Outside.Mails.class, InvoiceHandlers.class, InvoiceApprovals.class,
		PaymentBookings.class, ProductIndex.class, StockAlerts.class, TrialReminders.class, MonthlyExports.class,
		ParcelTracking.class, InvoiceDocuments.class, RowImports.class, FaultyHandlers.class })
@Tag(Kind.DOCS)
abstract class LearningExamples {

	static final Audit ADA = new Audit("ada", "As the manual says");

	@Autowired
	Queue queue;

	@Autowired
	JobTester jobs;

	@Autowired
	Jobs operations;

	@Autowired
	JdbcTemplate jdbc;

	@Autowired
	Outside outside;

	@BeforeEach
	void forgetCalls() {
		this.outside.calls().clear();
	}

	JobDetails find(UUID job) {
		return this.operations.find(job).orElseThrow();
	}

}
