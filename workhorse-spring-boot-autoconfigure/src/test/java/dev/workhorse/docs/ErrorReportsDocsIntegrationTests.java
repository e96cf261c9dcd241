package dev.workhorse.docs;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import dev.workhorse.observation.WorkhorseInterceptor;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Reports the exceptions of handlers as {@code docs/operating/observability.md} advises.
 */
@Tag(Kind.DOCS)
class ErrorReportsDocsIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void interceptorSeesEachHandlersOwnExceptionButNoWait() {
		TestJobStore.application(this.database).withBean(Reporter.class).withBean(Handlers.class).run((context) -> {
			Queue queue = context.getBean(Queue.class);
			UUID single = queue.enqueue("single", 1);
			UUID batch = queue.enqueue("batch", 1);
			UUID sleeping = queue.enqueue("sleeping", 1);
			assertThat(TestJobStore.awaitFinished(context, single).state()).isEqualTo(JobState.FAILED);
			assertThat(TestJobStore.awaitFinished(context, batch).state()).isEqualTo(JobState.FAILED);
			assertThat(TestJobStore.awaitFinished(context, sleeping).state()).isEqualTo(JobState.SUCCEEDED);
			assertThat(context.getBean(Reporter.class).reported)
				.containsExactlyInAnyOrder("java.io.IOException: Mail refused", "java.io.IOException: Index refused");
		});
	}

	static class Reporter implements WorkhorseInterceptor {

		private final List<String> reported = new CopyOnWriteArrayList<>();

		@Override
		public <T> T aroundAttempt(JobContext job, Map<String, String> traceContext, Callable<T> proceed)
				throws Exception {
			return callAndReport(proceed);
		}

		@Override
		public <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> traceContexts, Callable<T> proceed)
				throws Exception {
			return callAndReport(proceed);
		}

		private <T> T callAndReport(Callable<T> proceed) throws Exception {
			try {
				return proceed.call();
			}
			catch (Exception ex) {
				this.reported.add(ex.toString());
				throw ex;
			}
		}

	}

	static class Handlers {

		@JobHandler(value = "single", maxAttempts = 1)
		void single(int payload) throws IOException {
			throw new IOException("Mail refused");
		}

		@JobHandler(value = "batch", batch = 2, maxAttempts = 1)
		void batch(List<JobItem<Integer>> items) throws IOException {
			throw new IOException("Index refused");
		}

		@JobHandler("sleeping")
		void sleeping(JobContext job) {
			job.sleep("pause", Duration.ofMillis(200));
		}

	}

}
