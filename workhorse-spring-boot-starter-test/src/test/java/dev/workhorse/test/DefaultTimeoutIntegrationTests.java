package dev.workhorse.test;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code workhorse.worker.execution-timeout}. Every handler hangs, and its
 * error names the timeout that has ended it.
 */
class DefaultTimeoutIntegrationTests {

	private static final String DEFAULT_TIMEOUT = "The handler did not return within PT0.2S";

	@Nested
	@AutoConfigureWorkhorse(strict = true)
	class InTheTester extends Scenarios {

		@Override
		void runJobs() {
			this.tester.ignoringFailures().runDue();
		}

	}

	@Nested
	@AutoConfigureWorkhorse(workers = true)
	@Tag(Kind.EXHAUSTIVE)
	class OnAWorker extends Scenarios {

	}

	@Nested
	@AutoConfigureWorkhorse(workers = true)
	@Import(OneTenant.class)
	@Tag(Kind.EXHAUSTIVE)
	class InTheStoreOfATenant extends Scenarios {

	}

	@SpringBootTest(classes = Application.class,
			properties = { "workhorse.worker.execution-timeout=200ms", "workhorse.enqueue.max-attempts=1" })
	@DirtiesContext
	abstract static class Scenarios {

		@Autowired
		JobTester tester;

		@Autowired
		private Workhorse workhorse;

		@Autowired
		private ApplicationEventPublisher events;

		void runJobs() {
		}

		@Test
		void everyKindOfHandlerTimesOut() {
			for (String type : List.of("with.failure.handler", "in.code", "batch")) {
				this.workhorse.queue().enqueue(type, 1);
			}
			this.events.publishEvent(new Notice("a"));
			this.workhorse.conductor().emit("noticed", Map.of());
			this.workhorse.recurringJobs().runNow("recurring", new Audit("ada", "a test"));
			assertThat(errorsOfDeadLetters(7)).containsOnly(DEFAULT_TIMEOUT,
					"The batch handler did not return within PT0.2S");
		}

		@Test
		void requestAndHandlerKeepTheirLongerTimeouts() {
			this.workhorse.queue().enqueue("own.timeout", 1);
			this.workhorse.queue()
				.enqueue("in.code", 1, EnqueueOptions.defaults().executionTimeout(Duration.ofMillis(400)));
			assertThat(errorsOfDeadLetters(2)).containsOnly("The handler did not return within PT0.3S",
					"The handler did not return within PT0.4S");
		}

		private List<String> errorsOfDeadLetters(int count) {
			runJobs();
			Jobs jobs = this.workhorse.jobs();
			return Polling.await()
				.until(() -> jobs.list(JobFilter.all().in(JobState.FAILED), null, 20).items(),
						(failed) -> failed.size() == count)
				.stream()
				.flatMap((job) -> jobs.find(job.id()).orElseThrow().errors().stream())
				.map(JobDetails.AttemptError::message)
				.toList();
		}

	}

	record Notice(String text) {
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(DataSourceTransactionManagerAutoConfiguration.class)
	static class Application {

		@Bean
		DataSource dataSource() {
			return new DelegatingDataSource(BuildDatabase.DATABASE.dataSource());
		}

		@Bean
		WorkhorseCustomizer handlerInCode() {
			return (builder) -> builder.handler(HandlerDefinition.of("in.code", Integer.class, (number, job) -> {
				hang();
				return null;
			}));
		}

		@JobHandler("with.failure.handler")
		void handle() throws InterruptedException {
			hang();
		}

		@JobFailureHandler("with.failure.handler")
		void giveUp() throws InterruptedException {
			hang();
		}

		@JobHandler(value = "batch", batch = 2)
		void handleBatch(List<JobItem<Integer>> items) throws InterruptedException {
			hang();
		}

		@DurableEventListener(id = "listener")
		void listen(Notice notice) throws InterruptedException {
			hang();
		}

		@JobHandler(value = "subscriber", event = "noticed")
		void subscribe() throws InterruptedException {
			hang();
		}

		@JobHandler("recurring")
		@Recurring(every = "1d", from = "2100-01-01 00:00")
		void recur() throws InterruptedException {
			hang();
		}

		@JobHandler(value = "own.timeout", executionTimeout = "300ms")
		void handleLonger() throws InterruptedException {
			hang();
		}

		private static void hang() throws InterruptedException {
			new CountDownLatch(1).await();
		}

	}

	static class OneTenant implements JobStores {

		@Override
		public Collection<JobStore> all() {
			return List.of(JobStore.named("acme").inSchema("acme"));
		}

		@Override
		public String current() {
			return "acme";
		}

		@Override
		public <T> T callIn(String store, Callable<T> work) throws Exception {
			return work.call();
		}

	}

}
