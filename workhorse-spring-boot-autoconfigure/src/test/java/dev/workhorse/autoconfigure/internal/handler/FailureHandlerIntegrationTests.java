package dev.workhorse.autoconfigure.internal.handler;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.Occurrence;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.aop.support.AopUtils;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Failure handlers and the queues of job types, as annotations on beans.
 */
class FailureHandlerIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final ApplicationContextRunner application = TestJobStore.application(database)
		.withPropertyValues("payments.queue=payments", "workhorse.worker.queues.audits.concurrency=1");

	@Test
	void runsBehindTheProxyOfItsBeanWithItsOwnAttempts() {
		this.application.withUserConfiguration(Charges.class).withBean(SimpleMeterRegistry.class).run((context) -> {
			assertThat(AopUtils.isCglibProxy(context.getBean(Charges.class))).isTrue();
			JobDetails letter = TestJobStore.awaitFinished(context,
					context.getBean(Queue.class).enqueue(new Charge(1)));
			JobDetails failure = TestJobStore.awaitFinished(context, letter.failureJob());
			assertThat(failure)
				.extracting(JobDetails::state, JobDetails::queue, JobDetails::attempt, JobDetails::result)
				.containsExactly(JobState.SUCCEEDED, "payments", 2, "\"1 Declined true\"");
			assertThat(TestJobStore.find(context, letter.id()).orElseThrow().isCompensated())
				.as("rolled back with the first attempt")
				.isFalse();
			Polling.await("the meters")
				.until(() -> !context.getBean(MeterRegistry.class)
					.find("workhorse.handler")
					.tags("type", "charge:failure", "outcome", "succeeded")
					.meters()
					.isEmpty());
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void listenersAndSubscribersUseTheQueueOfTheirPayloadAndHaveFailureHandlers() {
		this.application.withUserConfiguration(Listeners.class).run((context) -> {
			context.publishEvent(new Charge(2));
			context.getBean(Conductor.class).emit("charged", new Charge(2));
			List<String> seen = context.getBean(Listeners.class).seen;
			Polling.await("all jobs").until(() -> seen.size() == 4);
			assertThat(seen).containsExactlyInAnyOrder("receipt:failure in payments", "audit in audits",
					"ledger in payments", "stock in default");
		});
	}

	@Test
	void runsForACancelledJobIfItAsksForThat() {
		this.application.withUserConfiguration(Bookings.class).run((context) -> {
			Jobs jobs = context.getBean(Jobs.class);
			UUID id = context.getBean(Queue.class).enqueue("book", "room");
			Polling.await("the wait").until(() -> jobs.find(id).orElseThrow().state() == JobState.WAITING);
			jobs.cancel(id, new Audit("ada", "No longer needed"));
			assertThat(TestJobStore.awaitFinished(context, jobs.find(id).orElseThrow().failureJob()).result())
				.isEqualTo("\"cancelled [reserve]\"");
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void faultyDeclarationsFailTheStart() {
		assertFails(Twins.class, "Two failure handlers for job type 'charge'", "@JobFailureHandler method",
				"Twins.one(", "Twins.two(");
		assertFails(Orphan.class, "Job type 'chrage' has a failure handler but no handler");
		assertFails(Nameless.class, "names no job type", "@JobFailureHandler(");
		assertFails(PlainHandler.class, "takes a JobFailure, but is not a failure handler");
		assertFails(WithOccurrence.class, "which a failure job does not have");
		assertFails(Recurs.class, "give the failure handler a method of its own");
		assertFails(Both.class, "give the failure handler a method of its own");
		assertFails(OwnTransaction.class, "does not join that transaction");
		assertFails(UnknownQueue.class, "queue of @JobType on " + Lost.class.getName(), "resolvable");
	}

	private void assertFails(Class<?> bean, String... texts) {
		this.application.withUserConfiguration(bean)
			.run((context) -> assertThat(context).getFailure()
				.satisfies((failure) -> Arrays.stream(texts)
					.forEach((text) -> assertThat(failure).hasStackTraceContaining(text))));
	}

	@JobType(value = "charge", queue = "${payments.queue}")
	record Charge(@JobKey long id) {
	}

	@JobType(value = "lost", queue = "${unknown}")
	record Lost(long id) {
	}

	@Transactional
	static class Charges {

		@JobHandler
		void charge(Charge charge) {
			throw new PermanentFailureException("Declined");
		}

		@JobFailureHandler(transactional = true, retryPolicy = "fixed:PT0.01S")
		String giveUp(JobFailure failure, Charge charge, JobContext job) {
			if (job.attempt() == 1) {
				failure.compensated();
				throw new IllegalStateException("Not yet");
			}
			return charge.id() + " " + failure.errorMessage() + " "
					+ TransactionSynchronizationManager.isActualTransactionActive();
		}

	}

	static class Bookings {

		@JobHandler("book")
		void book(JobContext job) {
			job.effect("reserve", String.class, () -> "R1");
			job.awaitSignal("paid", String.class, Duration.ofDays(1));
		}

		@JobFailureHandler(value = "book", onCancel = true)
		String release(JobFailure failure) {
			return failure.errorType() + " " + failure.steps();
		}

	}

	static class Listeners {

		final List<String> seen = new CopyOnWriteArrayList<>();

		@DurableEventListener(id = "receipt", maxAttempts = 1)
		void receipt(Charge charge) {
			throw new IllegalStateException("No mail server");
		}

		@JobFailureHandler("receipt")
		void noReceipt(Charge charge, JobContext job) {
			note(job);
		}

		@DurableEventListener(id = "audit", queue = "audits")
		void audit(Charge charge, JobContext job) {
			note(job);
		}

		@JobHandler(value = "ledger", event = "charged")
		void ledger(Charge charge, JobContext job) {
			note(job);
		}

		@JobHandler(value = "stock", event = "charged", eventQueue = "default")
		void stock(Charge charge, JobContext job) {
			note(job);
		}

		private void note(JobContext job) {
			this.seen.add(job.type() + " in " + job.queue());
		}

	}

	static class Twins {

		@JobFailureHandler
		void one(Charge charge) {
		}

		@JobFailureHandler("charge")
		void two() {
		}

	}

	static class Orphan {

		@JobFailureHandler("chrage")
		void giveUp() {
		}

	}

	static class Nameless {

		@JobFailureHandler
		void giveUp(JobFailure failure) {
		}

	}

	static class PlainHandler {

		@JobHandler
		void charge(Charge charge, JobFailure failure) {
		}

	}

	static class WithOccurrence {

		@JobFailureHandler("report")
		void giveUp(Occurrence occurrence) {
		}

	}

	static class Recurs {

		@JobFailureHandler("report")
		@Recurring(every = "PT1H")
		void giveUp() {
		}

	}

	static class Both {

		@JobHandler("report")
		@JobFailureHandler("report")
		void report() {
		}

	}

	static class OwnTransaction {

		@JobFailureHandler(transactional = true)
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		void giveUp(Charge charge) {
		}

	}

	static class UnknownQueue {

		@JobHandler
		void handle(Lost lost) {
		}

	}

}
