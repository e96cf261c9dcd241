package dev.workhorse.docs;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.observation.WorkhorseInterceptor;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import io.sentry.Breadcrumb;
import io.sentry.Sentry;
import io.sentry.SentryEvent;
import io.sentry.protocol.User;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

/**
 * Reports errors to Sentry as {@code docs/operating/observability.md} advises. The tests
 * read the reports after the application has stopped, so that none is still to come.
 */
@Tag(Kind.DOCS)
class ErrorReportsDocsIntegrationTests {

	private static final Logger logger = LoggerFactory.getLogger(ErrorReportsDocsIntegrationTests.class);

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@AutoClose
	private final SentryReports reports = new SentryReports();

	private final ApplicationContextRunner logbackOnly = TestJobStore.application(database).withBean(Handlers.class);

	private final ApplicationContextRunner recipe = this.logbackOnly.withBean(SentryInterceptor.class);

	private UUID job;

	@Test
	void logbackReportsTheDeadLetterWithoutTheHandlersUserAndLogLines() {
		run(this.logbackOnly, "single", JobState.FAILED);
		assertThat(this.reports.list()).singleElement().satisfies((report) -> {
			assertThat(error(report)).isEqualTo("Refused 2");
			assertThat(report.getContexts().get("MDC")).asInstanceOf(MAP)
				.containsEntry("workhorse.job", this.job.toString());
			assertThat(user(report)).isNull();
			assertThat(logLines(report)).doesNotContain("Working for ada");
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "single", "batch" })
	void eachExceptionIsReportedOnceWithItsUserAndLogLines(String type) {
		run(this.recipe, type, JobState.FAILED);
		assertThat(this.reports.list()).map(this::error).containsExactly("Refused 1", "Refused 2");
		assertThat(this.reports.list()).allSatisfy((report) -> {
			assertThat(user(report)).isEqualTo("ada");
			assertThat(logLines(report)).containsOnlyOnce("Working for ada");
			assertThat(report.getTag("workhorse.type")).isEqualTo(type);
			assertThat(report.getTag("workhorse.job")).isEqualTo(type.equals("single") ? this.job.toString() : null);
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "reuse", "batch-reuse" })
	void reportHasNothingOfAnEarlierJobOnItsThread(String type) {
		SentryEvent report = failOnAUsedThread(this.recipe, type);
		assertThat(report.getTag("workhorse.type")).isEqualTo(type);
		assertThat(user(report)).isNull();
		assertThat(logLines(report)).doesNotContain("Working for ada");
	}

	@Test
	void reportWithoutAScopeHasTheUserAndLogLinesOfAnEarlierJob() {
		SentryEvent report = failOnAUsedThread(this.logbackOnly.withBean(UnscopedReporter.class), "reuse");
		assertThat(user(report)).isEqualTo("ada");
		assertThat(logLines(report)).contains("Working for ada");
	}

	@Test
	void otherInterceptorsRunInTheScope() {
		SentryEvent report = failOnAUsedThread(
				this.logbackOnly.withBean(Greeter.class).withBean(SentryInterceptor.class), "reuse");
		assertThat(logLines(report)).containsOnlyOnce("Hello");
	}

	@ParameterizedTest
	@ValueSource(strings = { "sleeping", "postponed" })
	void waitsAndPostponementsAreNotReported(String type) {
		run(this.recipe, type, JobState.SUCCEEDED);
		assertThat(this.reports.list()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "item, Rejected 2", "busy, Busy 2" })
	void failedItemAndRetryLaterAreReportedOnlyAsDeadLetters(String type, String error) {
		run(this.recipe, type, JobState.FAILED);
		assertThat(this.reports.list()).map(this::error).containsExactly(error);
	}

	@Test
	void exceptionOfACancelledHandlerIsReported() {
		this.recipe.run((context) -> {
			UUID id = context.getBean(Queue.class).enqueue("cancelled", 1);
			Polling.await("the handler").until(() -> context.getBean(Handlers.class).calls.get() == 1);
			context.getBean(Jobs.class).cancel(id, new Audit("ada", "not needed"));
			TestJobStore.awaitState(context, id, JobState.CANCELLED);
		});
		assertThat(this.reports.list()).hasSize(1);
	}

	@Test
	void timeoutIsReportedAsAnInterruptionAndAsADeadLetter() {
		this.recipe.run((context) -> {
			context.getBean(Queue.class).enqueue("hanging", 1);
			Polling.await("both reports").until(() -> this.reports.list().size() == 2);
		});
		assertThat(this.reports.list()).map(SentryEvent::getLogger)
			.containsExactlyInAnyOrder(null, "dev.workhorse.failures");
	}

	private SentryEvent failOnAUsedThread(ApplicationContextRunner application, String type) {
		application.run((context) -> Polling.await("a second job on a thread")
			.until(() -> finish(context, type) == JobState.FAILED));
		assertThat(this.reports.list()).hasSize(1);
		return this.reports.list().get(0);
	}

	private void run(ApplicationContextRunner application, String type, JobState expected) {
		application.run((context) -> assertThat(finish(context, type)).isEqualTo(expected));
	}

	private JobState finish(BeanFactory context, String type) {
		this.job = context.getBean(Queue.class)
			.enqueue(type, 1, EnqueueOptions.defaults().maxAttempts(2).retryPolicy(RetryPolicy.parse("fixed:PT0.01S")));
		return TestJobStore.awaitFinished(context, this.job).state();
	}

	private String error(SentryEvent report) {
		return report.getExceptions().get(0).getValue();
	}

	private String user(SentryEvent report) {
		return (report.getUser() != null) ? report.getUser().getId() : null;
	}

	private List<String> logLines(SentryEvent report) {
		return (report.getBreadcrumbs() != null) ? report.getBreadcrumbs().stream().map(Breadcrumb::getMessage).toList()
				: List.of();
	}

	static class UnscopedReporter implements WorkhorseInterceptor {

		@Override
		public <T> T aroundAttempt(JobContext job, Map<String, String> fields, Callable<T> proceed) throws Exception {
			try {
				return proceed.call();
			}
			catch (Exception ex) {
				Sentry.captureException(ex);
				throw ex;
			}
		}

		@Override
		public <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> fields, Callable<T> proceed)
				throws Exception {
			return aroundAttempt(jobs.get(0), fields.get(0), proceed);
		}

	}

	static class Greeter implements WorkhorseInterceptor {

		@Override
		public <T> T aroundAttempt(JobContext job, Map<String, String> fields, Callable<T> proceed) throws Exception {
			logger.warn("Hello");
			return proceed.call();
		}

		@Override
		public <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> fields, Callable<T> proceed)
				throws Exception {
			return aroundAttempt(jobs.get(0), fields.get(0), proceed);
		}

	}

	static class Handlers {

		private final Set<Thread> usedThreads = ConcurrentHashMap.newKeySet();

		private final AtomicInteger calls = new AtomicInteger();

		@JobHandler("single")
		void single(JobContext job) throws IOException {
			workForAda();
			throw new IOException("Refused " + job.attempt());
		}

		@JobHandler(value = "batch", batch = 2)
		void batch(List<JobItem<Integer>> items) throws IOException {
			single(items.get(0).context());
		}

		@JobHandler(value = "item", batch = 2, transactional = true)
		void item(List<JobItem<Integer>> items) {
			items.forEach((item) -> item.fail(new IOException("Rejected " + item.context().attempt())));
		}

		@JobHandler("reuse")
		void reuse() {
			if (!this.usedThreads.add(Thread.currentThread())) {
				throw new PermanentFailureException("Refused");
			}
			workForAda();
		}

		@JobHandler(value = "batch-reuse", batch = 2)
		void batchReuse(List<JobItem<Integer>> items) {
			reuse();
		}

		@JobHandler("sleeping")
		void sleeping(JobContext job) {
			job.sleep("pause", Duration.ofMillis(200));
		}

		@JobHandler("postponed")
		void postponed() {
			RetryLaterException later = RetryLaterException.withoutAttempt("Busy", Duration.ZERO);
			int call = this.calls.incrementAndGet();
			if (call <= 2) {
				throw (call == 1) ? later : new CompletionException(later);
			}
		}

		@JobHandler("busy")
		void busy(JobContext job) {
			throw new RetryLaterException("Busy " + job.attempt(), Duration.ZERO);
		}

		@JobHandler("cancelled")
		void cancelled(JobContext job) {
			this.calls.incrementAndGet();
			Polling.await("the cancellation").until(job::isCancelled);
			throw new IllegalStateException("Cancelled");
		}

		@JobHandler(value = "hanging", executionTimeout = "1s", maxAttempts = 1)
		void hanging() throws InterruptedException {
			new CountDownLatch(1).await();
		}

		private static void workForAda() {
			User user = new User();
			user.setId("ada");
			Sentry.setUser(user);
			logger.warn("Working for ada");
		}

	}

}
