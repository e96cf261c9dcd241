package dev.workhorse.test;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.test.Shop.Invoice;
import jakarta.persistence.EntityManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The tester runs the steps of transactional handlers as a worker does, and shows the
 * writes that a worker would repeat or lose.
 */
@SpringBootTest(classes = Shop.class)
@AutoConfigureWorkhorse(strict = true)
@Import({ StepsInTransactionsIntegrationTests.Workflows.class,
		StepsInTransactionsIntegrationTests.PlainWorkflow.class })
@Transactional
@ExtendWith(OutputCaptureExtension.class)
class StepsInTransactionsIntegrationTests {

	private static final Duration DAY = Duration.ofDays(1);

	private static final AtomicInteger charges = new AtomicInteger();

	@Autowired
	private JobTester jobs;

	@Autowired
	private Queue queue;

	@Autowired
	private EntityManager entities;

	@BeforeEach
	void createInvoice() {
		charges.set(0);
		this.entities.persist(new Invoice(1));
	}

	@Test
	void effectOutlivesTheRollbacksInsideTheTransactionOfTheTest(CapturedOutput output) {
		this.queue.enqueue("steps.fail", EnqueueOptions.defaults().maxAttempts(3));
		assertThat(this.jobs.ignoringFailures().advance(DAY)).isEqualTo(3);
		assertThat(charges).hasValue(1);
		assertThat(output).doesNotContain("writes to");
	}

	@ParameterizedTest
	@ValueSource(strings = { "steps.repeat", "steps.repeat.transactional", "steps.repeat.child" })
	void writeThatEachWaitRepeatsIsShown(String type, CapturedOutput output) {
		run(type);
		assertThat(this.entities.find(Invoice.class, 1L).reminders).isGreaterThan(1);
		assertThat(output).contains("Job type '%s' writes to [invoice] again each time it resumes".formatted(type));
	}

	@Test
	void writesInCheckpointsGuardedWritesAndWritesAfterTheLastWaitAreFine(CapturedOutput output) {
		run("steps.right");
		assertThat(this.entities.find(Invoice.class, 1L).reminders).isEqualTo(3);
		assertThat(output).doesNotContain("writes to");
	}

	@Test
	void writeThatARollbackWouldLoseWithItsEffectFailsTheJob() {
		assertThatExceptionOfType(JobFailedException.class).isThrownBy(() -> run("steps.lose"))
			.withStackTraceContaining("effect 'charge' in job type 'steps.lose' writes in the handler's transaction");
	}

	@Test
	void transactionOfTheTestIsNotThatOfAHandler() {
		run("steps.plain");
		assertThat(this.entities.find(Invoice.class, 1L).reminders).isOne();
	}

	@Test
	void caughtDuplicateEndsAsOnAWorker() {
		this.queue.enqueue("steps.duplicate", false);
		assertThat(this.jobs.runDue()).isOne();
		this.queue.enqueue("steps.duplicate", true);
		assertThatExceptionOfType(JobFailedException.class).isThrownBy(this.jobs::runDue)
			.withStackTraceContaining("after a failed SQL statement");
	}

	private void run(String type) {
		this.queue.enqueue(type);
		this.jobs.advance(DAY.multipliedBy(3));
	}

	static class PlainWorkflow {

		@Autowired
		private JdbcTemplate jdbc;

		@Autowired
		private Queue queue;

		@JobHandler("steps.plain")
		void plain(JobContext job) {
			job.effect("charge", Integer.class, () -> {
				this.queue.enqueue("steps.child");
				return this.jdbc.update("update invoice set reminders = 1");
			});
		}

	}

	@Transactional
	static class Workflows {

		@Autowired
		private EntityManager entities;

		@Autowired
		private JdbcTemplate jdbc;

		@JobHandler("steps.fail")
		void fail(JobContext job) {
			remind();
			job.effect("charge", Integer.class, charges::incrementAndGet);
			throw new IllegalStateException("The carrier is down");
		}

		@JobHandler("steps.repeat")
		void repeat(JobContext job) {
			remind();
			job.sleep("first", DAY);
			job.sleep("second", DAY);
		}

		@JobHandler(value = "steps.repeat.transactional", transactional = true)
		void repeatInTheTransactionOfTheJob(JobContext job) {
			repeat(job);
		}

		@JobHandler("steps.repeat.child")
		void repeatBeforeAChild(JobContext job) {
			remind();
			job.invokeChild("child", "steps.child", null);
			job.awaitChild("child", String.class);
		}

		@JobHandler("steps.child")
		void child() {
		}

		@JobHandler("steps.right")
		void right(JobContext job) {
			this.jdbc.update("update invoice set paid = true where not paid");
			job.invokeChild("child", "steps.child", null);
			for (String round : List.of("first", "second")) {
				job.checkpoint("remind " + round, Integer.class, this::remind);
				job.sleep(round, DAY);
			}
			remind();
			job.awaitChild("child", String.class);
		}

		@JobHandler("steps.duplicate")
		String duplicate(boolean writesFirst) {
			if (writesFirst) {
				remind();
				this.entities.flush();
			}
			try {
				this.jdbc.update("insert into invoice select * from invoice");
				return "new";
			}
			catch (DuplicateKeyException ex) {
				return "known";
			}
		}

		@JobHandler("steps.lose")
		void lose(JobContext job) {
			job.effect("charge", Integer.class, this::remind);
		}

		private int remind() {
			return ++this.entities.find(Invoice.class, 1L).reminders;
		}

	}

}
