package dev.workhorse.docs;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobKey;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.retry.RetryException;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Follows the manual's advice about wrapped exceptions, {@code set role} and keys in
 * events from SQL.
 */
@NullMarked
@Tag(Kind.DOCS)
class HandlerTrapsDocsIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	private final ApplicationContextRunner application = TestJobStore.application(this.database)
		.withBean(Handlers.class);

	@ParameterizedTest
	@CsvSource({ "refund.listed, 2", "refund.permanent, 1", "refund.future, 1" })
	void exceptionOfALibraryHidesNoRetryForButNotAPermanentFailure(String type, int attempts) {
		this.application.run((context) -> {
			UUID job = context.getBean(Queue.class)
				.enqueue(type, 1,
						EnqueueOptions.defaults().maxAttempts(2).retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1))));
			assertThat(TestJobStore.awaitState(context, job, JobState.FAILED).attempt()).isEqualTo(attempts);
		});
	}

	@Test
	void roleThatIsTakenWithSetRoleNeedsTheGrants() {
		String role = "tenant_" + this.database.name();
		this.jdbc.execute("create role " + role);
		try {
			this.application.run((context) -> {
				Queue queue = context.getBean(Queue.class);
				Supplier<UUID> enqueueAsRole = () -> context.getBean(TransactionTemplate.class).execute((status) -> {
					context.getBean(JdbcTemplate.class).execute("set local role " + role);
					return queue.enqueue("as-role", role);
				});
				assertThatException().isThrownBy(enqueueAsRole::get).withStackTraceContaining("permission denied");
				assertThat(TestJobStore.awaitState(context, queue.enqueue("as-role", role), JobState.FAILED).errors())
					.singleElement()
					.asString()
					.contains("permission denied");
				this.jdbc.execute(grants().replace("app_role", role));
				assertThat(TestJobStore.awaitFinished(context, enqueueAsRole.get()).state())
					.isEqualTo(JobState.SUCCEEDED);
			});
		}
		finally {
			this.jdbc.execute("drop owned by %1$s; drop role %1$s".formatted(role));
		}
	}

	private static String grants() {
		String page = Book.read(Book.root().resolve("docs/operating/schema.md"));
		int start = page.indexOf("grant ", page.indexOf("<!-- grants -->") + 1);
		return page.substring(start, page.indexOf("```", start));
	}

	@Test
	void eventsFromSqlWithOneKeyBecomeOneJobOrADeadLetter() {
		this.application.run((context) -> {
			assertThat(emit(1250)).isEqualTo("succeeded in 1");
			assertThat(emit(1250)).isEqualTo("succeeded in 1");
			assertThat(emit(9999)).isEqualTo("failed in 1");
			assertThat(this.jdbc.queryForList("select id from workhorse.job where type = 'payment.book'")).hasSize(1);
		});
	}

	/**
	 * Emit a payment, and return how its subscriber has ended.
	 */
	private String emit(int cents) {
		String outcomes = """
				select outcome.state || ' in ' || outcome.attempt
				from workhorse.job join workhorse.job_outcome as outcome on outcome.job_id = job.id
				where job.type = 'payment.accept' order by outcome.finished_at""";
		int earlier = this.jdbc.queryForList(outcomes).size();
		this.jdbc.queryForList(
				"select workhorse.emit('payment.reported', jsonb_build_object('paymentId', 'pay_81', 'cents', ?))",
				cents);
		return Polling.await("the subscriber")
			.until(() -> this.jdbc.queryForList(outcomes, String.class), (all) -> all.size() > earlier)
			.get(earlier);
	}

	static class Handlers {

		private final RetryTemplate retries = new RetryTemplate(
				org.springframework.core.retry.RetryPolicy.builder().maxRetries(1).delay(Duration.ZERO).build());

		private final JdbcTemplate jdbc;

		private final Queue queue;

		Handlers(JdbcTemplate jdbc, Queue queue) {
			this.jdbc = jdbc;
			this.queue = queue;
		}

		@JobHandler(value = "refund.listed", noRetryFor = IllegalStateException.class)
		void refundWithAListedException() throws RetryException {
			this.retries.execute(() -> {
				throw new IllegalStateException("The card is closed");
			});
		}

		@JobHandler("refund.permanent")
		void refundWithAPermanentFailure() throws RetryException {
			this.retries.execute(() -> {
				throw new PermanentFailureException("The card is closed");
			});
		}

		@JobHandler(value = "refund.future", noRetryFor = IllegalStateException.class)
		void refundInAFuture() {
			CompletableFuture.failedFuture(new IllegalStateException("The card is closed")).join();
		}

		@JobHandler(value = "as-role", transactional = true, maxAttempts = 1)
		void workAs(String role) {
			this.jdbc.execute("set local role " + role);
		}

		@JobHandler(value = "payment.accept", event = "payment.reported",
				noRetryFor = EnqueueIdempotencyConflictException.class)
		void accept(Payment payment) {
			this.queue.enqueue("payment.book", payment);
		}

	}

	record Payment(@JobKey String paymentId, long cents) {
	}

}
