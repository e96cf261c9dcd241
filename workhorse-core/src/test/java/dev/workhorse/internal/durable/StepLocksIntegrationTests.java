package dev.workhorse.internal.durable;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Steps in an open transaction block no other session, whether the handler is
 * transactional or begins a transaction itself.
 */
@ParameterizedClass
@ValueSource(booleans = { true, false })
@Tag(Kind.EXHAUSTIVE)
class StepLocksIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Nodes nodes = new Nodes(database);

	private final String type = database.unique("steps");

	private final Semaphore gate = new Semaphore(0);

	private final boolean transactional;

	StepLocksIntegrationTests(boolean transactional) {
		this.transactional = transactional;
		database.jdbc().execute("create table if not exists booking (job_id uuid primary key, attempt integer)");
	}

	@AfterEach
	void stop() {
		this.gate.release(100);
		this.nodes.close();
	}

	@Test
	@Tag(Kind.PROCESS)
	void frozenNodeIsTakenOver() {
		try (ChildJvm frozen = ChildJvm.of(FreezingNode.class)
			.args(database.database().jdbcUrl(), this.type, Boolean.toString(this.transactional))
			.start()) {
			Polling.await().until(() -> database.count("worker where '" + this.type + "' = any (types)") == 1);
			UUID job = database.queue().enqueue(this.type, 1);
			frozen.awaitLine("steps taken");
			frozen.pause();
			start((context) -> {
			});
			assertSecondAttemptAloneCounts(job);
		}
	}

	@Test
	void handlerThatIgnoresItsTimeoutDoesNotBlockTheNextAttempt() {
		start((job) -> {
			if (job.attempt() == 1) {
				this.gate.acquireUninterruptibly();
			}
		});
		UUID job = database.queue()
			.enqueue(this.type, 1,
					EnqueueOptions.defaults()
						.executionTimeout(Duration.ofHours(1))
						.retryPolicy(RetryPolicy.fixed(Duration.ofMillis(500))));
		Polling.await("the steps").until(this.gate::hasQueuedThreads);
		this.nodes.advance(Duration.ofHours(1));
		// the time that the handler has to heed its interrupt
		this.nodes.advance(Duration.ofSeconds(1));
		assertSecondAttemptAloneCounts(job);
	}

	@Test
	void cancellationInterruptsTheHandler() {
		start((job) -> this.gate.acquire());
		UUID job = database.queue().enqueue(this.type, 1);
		Polling.await().until(this.gate::hasQueuedThreads);
		assertThat(
				CompletableFuture.supplyAsync(() -> database.jobs().cancelAndInterrupt(job, new Audit("ada", "Hangs"))))
			.succeedsWithin(Polling.TIMEOUT)
			.isEqualTo(CancelOutcome.REQUESTED);
		this.nodes.await(job, JobState.CANCELLED);
		assertThat(database.jobs().steps(job)).isEmpty();
	}

	@Test
	void handlerAndCallerInvokeItsKey() {
		InvokeOptions later = InvokeOptions.latest("thing").delay(Duration.ofHours(1));
		start((job) -> {
			this.gate.acquire();
			database.conductor().invoke(this.type, 3, later);
		});
		UUID job = database.conductor().invoke(this.type, 1, InvokeOptions.latest("thing"));
		Polling.await().until(this.gate::hasQueuedThreads);
		CompletableFuture<UUID> next = CompletableFuture
			.supplyAsync(() -> database.conductor().invoke(this.type, 2, later));
		assertThat(next).succeedsWithin(Polling.TIMEOUT);
		this.gate.release();
		assertThat(this.nodes.await(job, JobState.SUCCEEDED).attempt()).isOne();
		assertThat(database.payload(next.join())).isEqualTo("3");
	}

	private void assertSecondAttemptAloneCounts(UUID job) {
		this.nodes.await(job, JobState.SUCCEEDED);
		assertThat(database.jdbc().queryForList("select attempt from booking where job_id = ?", Integer.class, job))
			.containsExactly(2);
		assertThat(database.jdbc()
			.queryForList("select payload::text from workhorse.job where parent_id = ?", String.class, job))
			.containsExactly("2");
	}

	private void start(ThrowingConsumer<JobContext> afterSteps) {
		this.nodes.start((node) -> node
			.handler(FreezingNode.handler(database.dataSource(), this.type, this.transactional, afterSteps)));
		Polling.await().until(() -> database.count("worker where '" + this.type + "' = any (types)") > 0);
	}

	/**
	 * A node whose handler takes its steps and never returns.
	 */
	public static final class FreezingNode {

		private FreezingNode() {
		}

		public static void main(String[] args) {
			HikariDataSource pool = new HikariDataSource();
			pool.setJdbcUrl(args[0]);
			Workhorse.builder(pool)
				.lease(Nodes.LEASE)
				.handler(handler(pool, args[1], Boolean.parseBoolean(args[2]), (job) -> {
					System.out.println("steps taken");
					new Semaphore(0).acquire();
				}))
				.build()
				.start();
		}

		static HandlerDefinition handler(DataSource dataSource, String type, boolean transactional,
				ThrowingConsumer<JobContext> afterSteps) {
			TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(dataSource));
			HandlerDefinition handler = Nodes.handling(type, Integer.class,
					(payload, job) -> transaction.execute((status) -> {
						new JdbcTemplate(dataSource).update("insert into booking values (?, ?)", job.jobId(),
								job.attempt());
						job.invokeChild("child", "unhandled", job.checkpoint("attempt", Integer.class, job::attempt));
						job.emit("booked", 1, EmitOptions.dedupeKey(job.jobId().toString()));
						afterSteps.accept(job);
						return null;
					}));
			return (transactional) ? handler.inTransaction() : handler;
		}

	}

}
