package dev.workhorse.docs;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for attempts that come from a property.
 */
@Tag(Kind.DOCS)
class JobHandlerAttemptsIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final ApplicationContextRunner application = TestJobStore.application(this.database)
		.withPropertyValues("workhorse.enqueue.retry-policy=fixed:1ms", "workhorse.enqueue.max-attempts=4",
				"workhorse.worker.poll-interval=20ms");

	@ParameterizedTest
	@CsvSource({ "mail.attempts=2, 2", "mail.attempts=#{' 3 '}, 3", "mail.attempts=, 4", "unrelated=2, 5" })
	void jobHasTheAttemptsOfThePropertyUnlessItsRequestSetsThem(String property, int attempts) {
		this.application.withBean(Mails.class).withPropertyValues(property).run((context) -> {
			Queue queue = context.getBean(Queue.class);
			assertThat(TestJobStore.awaitFinished(context, queue.enqueue("mail.send", 1)).errors()).hasSize(attempts);
			EnqueueOptions once = EnqueueOptions.defaults().maxAttempts(1);
			assertThat(TestJobStore.awaitFinished(context, queue.enqueue("mail.send", 2, once)).errors()).hasSize(1);
		});
	}

	@Test
	void failureHandlersListenersAndSubscribersReadPropertiesToo() {
		this.application.withBean(Mails.class)
			.withBean(Others.class)
			.withPropertyValues("attempts=7")
			.run((context) -> {
				context.getBean(Queue.class).enqueue("mail.send", 1);
				context.publishEvent(new Notice("a"));
				context.getBean(Conductor.class).emit("mail.sent", Map.of());
				Polling.await()
					.untilAsserted(
							() -> assertThat(context.getBean(Others.class).maxAttempts).containsExactly(7, 7, 7));
			});
	}

	@ParameterizedTest
	@ValueSource(strings = { "0", "101", "2.5", "many", "99999999999" })
	void badValueStopsTheStartAndNamesThePropertyAndItsBound(String value) {
		this.application.withBean(Mails.class)
			.withPropertyValues("mail.attempts=" + value)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("Mails.send", "mail.attempts", "1 to 100", "was '" + value + "'"));
	}

	@Test
	void missingPropertyStopsTheStart() {
		this.application.withBean(Others.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("'maxAttemptsString' must be resolvable", "${attempts}"));
	}

	@Test
	void bothElementsStopTheStartEvenWhereThePropertyIsNotSet() {
		this.application.withBean(Both.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("Both.send", "sets both maxAttempts and maxAttemptsString"));
	}

	record Notice(String text) {
	}

	static class Mails {

		// tag::property[]
		@JobHandler(value = "mail.send", maxAttemptsString = "${mail.attempts:5}")
		// end::property[]
		void send() {
			throw new IllegalStateException("The provider is down");
		}

	}

	static class Others {

		final List<Integer> maxAttempts = new CopyOnWriteArrayList<>();

		@JobFailureHandler(value = "mail.send", maxAttemptsString = "${attempts}")
		void giveUp(JobContext job) {
			this.maxAttempts.add(job.maxAttempts());
		}

		@DurableEventListener(id = "listener", maxAttemptsString = "${attempts}")
		void listen(Notice notice, JobContext job) {
			this.maxAttempts.add(job.maxAttempts());
		}

		@JobHandler(value = "subscriber", event = "mail.sent", maxAttemptsString = "${attempts}")
		void subscribe(JobContext job) {
			this.maxAttempts.add(job.maxAttempts());
		}

	}

	static class Both {

		@JobHandler(value = "mail.send", maxAttempts = 3, maxAttemptsString = "${mail.attempts:}")
		void send() {
		}

	}

}
