package dev.workhorse.internal.wakeup;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for hints between nodes. Polling is so slow here that it cannot have found the
 * job.
 */
class WakeUpIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private static final Duration SLOW = Duration.ofSeconds(60);

	/** Less than the time from one poll to the next. */
	private static final Duration SOON = Duration.ofSeconds(45);

	private static HandlerDefinition handler(String type) {
		return HandlerDefinition.of(type, String.class, (payload, context) -> null);
	}

	private Workhorse accepting(DataSource hints) {
		return this.nodes.start((node) -> node.workerEnabled(false).workerDataSource(hints));
	}

	@Test
	void otherNodeStartsAtOnce() {
		Workhorse worker = this.nodes
			.start((node) -> node.pollInterval(SLOW).workOn("hint", 2).handler(handler("hint")));
		Polling.await("listening").until(() -> Internals.of(worker).workerStatus().listening());
		Workhorse accepting = accepting(database.dataSource());
		for (int i = 0; i < 5; i++) {
			UUID job = accepting.queue().enqueue("hint", "x", EnqueueOptions.defaults().queue("hint"));
			Polling.await("job ran")
				.atMost(SOON)
				.until(() -> accepting.jobs().find(job).orElseThrow().state() == JobState.SUCCEEDED);
		}
	}

	@Test
	void failureJobStartsAtOnce() {
		CompletableFuture<UUID> givenUp = new CompletableFuture<>();
		Workhorse worker = this.nodes.start((node) -> failing(node, "doomed").handler(
				HandlerDefinition.of("doomed", String.class, (payload, job) -> givenUp.complete(job.failure().jobId()))
					.asFailureHandler()));
		Polling.await("the first poll").until(() -> Internals.of(worker).workerStatus().sincePoll() != null);
		UUID letter = worker.queue().enqueue("doomed", "x", EnqueueOptions.defaults().queue("doomed"));
		assertThat(givenUp).succeedsWithin(SOON).isEqualTo(letter);
	}

	@Test
	void deadLetterWithoutAFailureHandlerWakesNobody() {
		StatementCounter counter = StatementCounter.on(database.dataSource());
		UUID letter = database.queue().enqueue("plain", "x", EnqueueOptions.defaults().queue("plain"));
		Workhorse worker = this.nodes.start((node) -> failing(node, "plain").workerDataSource(counter.dataSource()));
		this.nodes.await(letter, JobState.FAILED);
		worker.stop(SOON);
		assertThat(counter.sql().stream().dropWhile((sql) -> !sql.contains("start_failure_job"))).isNotEmpty()
			.noneMatch((sql) -> sql.contains("pg_notify(unnest"));
	}

	private static WorkhorseBuilder failing(WorkhorseBuilder node, String type) {
		return node.pollInterval(SLOW)
			.lease(Duration.ofHours(1))
			.workOn(type, 2)
			.handler(HandlerDefinition.of(type, String.class, (payload, job) -> {
				throw new PermanentFailureException("no");
			}));
	}

	@Test
	void hintsAreCoalescedAndNoneFollowsARollback() {
		// A node may send a hint every 20 ms, and a slow machine stretches the commit. So
		// the first hint waits for the commit's end.
		CompletableFuture<Void> committed = new CompletableFuture<>();
		StatementCounter counter = StatementCounter.on(database.dataSource(), (sql) -> {
			if (sql.contains("pg_notify(unnest")) {
				committed.orTimeout(1, TimeUnit.MINUTES).join();
			}
		});
		Workhorse accepting = accepting(counter.dataSource());
		// the start has identified the database
		counter.reset();
		List<UUID> jobs = new ArrayList<>();
		database.transaction().executeWithoutResult((status) -> {
			accepting.queue().enqueue("many", "x", EnqueueOptions.defaults().queue("many"));
			status.setRollbackOnly();
		});
		Loops.of(accepting).step(Notifier.class);
		assertThat(counter.statements()).isZero();
		database.transaction().executeWithoutResult((status) -> {
			for (int i = 0; i < 300; i++) {
				jobs.add(accepting.queue().enqueue("many", "x", EnqueueOptions.defaults().queue("many")));
			}
		});
		committed.complete(null);
		Polling.await("a hint").until(() -> counter.statements() > 0);
		Loops.of(accepting).step(Notifier.class);
		assertThat(counter.statements()).isBetween(1, 2);
		this.nodes.start((node) -> node.workOn("many", 2).handler(handler("many")));
		jobs.forEach((job) -> this.nodes.await(job, JobState.SUCCEEDED));
	}

	@Test
	void lostConnectionIsMadeAgainAndPollingCoversMeanwhile() {
		// seen elsewhere: zoolutions/pgbus#176
		Workhorse worker = this.nodes
			.start((node) -> node.pollInterval(Duration.ofMillis(200)).workOn("cut", 2).handler(handler("cut")));
		Polling.await("listening").until(() -> Internals.of(worker).workerStatus().listening());
		// Other pools of this database have no listener.
		Polling.await("cut").until(() -> Boolean.TRUE.equals(database.jdbc().queryForObject("""
				select count(*) = 1 from (
				  select pg_terminate_backend(pid) from pg_stat_activity
				  where datname = current_database() and query like 'listen %'
				) as terminated
				""", Boolean.class)));
		Polling.await("noticed").until(() -> !Internals.of(worker).workerStatus().listening());
		UUID polled = database.queue().enqueue("cut", "x", EnqueueOptions.defaults().queue("cut"));
		Polling.await("found by polling")
			.atMost(SOON)
			.until(() -> this.nodes.job(polled).state() == JobState.SUCCEEDED);
		Loops.of(worker).loop(Notifications.class).wake();
		Polling.await("listening again").atMost(SOON).until(() -> Internals.of(worker).workerStatus().listening());
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void nodeWhoseNotificationsGoElsewhereSaysThatItPolls() throws SQLException {
		try (Connection other = database.database().newConnection(); Logs logs = new Logs()) {
			Pooler pooler = new Pooler(database.dataSource(), other);
			Workhorse worker = this.nodes
				.start((node) -> node.workerDataSource(pooler).workOn("pooled", 2).handler(handler("pooled")));
			Polling.await("found out").until(() -> !logs.containing("notifications do not arrive").isEmpty());
			assertThat(Internals.of(worker).workerStatus().listening()).isFalse();
			UUID polled = database.queue().enqueue("pooled", "x", EnqueueOptions.defaults().queue("pooled"));
			this.nodes.await(polled, JobState.SUCCEEDED);
			pooler.pooling = false;
			Loops.of(worker).loop(Notifications.class).wake();
			Polling.await("listening").until(() -> Internals.of(worker).workerStatus().listening());
		}
	}

	@Test
	void shortDelaysDoNotWaitForThePoll() {
		// seen elsewhere: riverqueue/river#619
		AtomicInteger attempts = new AtomicInteger();
		Workhorse node = this.nodes.start((builder) -> builder.pollInterval(SLOW)
			.workOn("delay", 2)
			.handler(HandlerDefinition.of("delay", String.class, (payload, context) -> {
				if (context.attempt() < 4) {
					attempts.incrementAndGet();
					throw new IllegalStateException("again");
				}
				return null;
			})));
		UUID fixed = node.queue()
			.enqueue("delay", "x",
					EnqueueOptions.defaults().queue("delay").retryPolicy(RetryPolicy.fixed(Duration.ofMillis(200))));
		// a delay of nothing among them
		UUID random = node.queue()
			.enqueue("delay", "x",
					EnqueueOptions.defaults()
						.queue("delay")
						.retryPolicy(RetryPolicy.exponential(Duration.ofMillis(1), Duration.ofMillis(1))));
		Instant due = Instant.now().plusMillis(700);
		UUID later = node.queue()
			.enqueue("delay", "x",
					EnqueueOptions.defaults()
						.queue("delay")
						.runAt(due)
						.retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1))));
		for (UUID job : List.of(fixed, random, later)) {
			Polling.await("job ran").atMost(SOON).until(() -> this.nodes.job(job).state() == JobState.SUCCEEDED);
		}
		assertThat(attempts).hasValue(9);
		assertThat(this.nodes.job(later).errors().get(0).at()).isAfterOrEqualTo(due.truncatedTo(ChronoUnit.MICROS));
	}

	@Test
	void expiredLeaseIsTakenOverBeforeThePoll() {
		Queue queue = database.queue();
		this.nodes.start(
				(node) -> node.lease(Nodes.LEASE).pollInterval(SLOW).workOn("expired", 2).handler(handler("expired")));
		UUID job = queue.enqueue("expired", "x",
				EnqueueOptions.defaults().queue("expired").runAt(Instant.now().plusSeconds(3600)));
		database.jdbc().update("""
				update workhorse.job_run
				set state = 'running', attempt = 1, fence = 1, worker = gen_random_uuid(),
				    started_at = workhorse.clock(), lease_until = workhorse.clock() + interval '1 s'
				where job_id = ?
				""", job);
		Polling.await("job ran").atMost(SOON).until(() -> this.nodes.job(job).state() == JobState.SUCCEEDED);
	}

	@Test
	void nodeThatPromotesAJobOfAnotherNodesQueueTellsThatNode() {
		Workhorse worker = this.nodes
			.start((node) -> node.pollInterval(SLOW).workOn("theirs", 2).handler(handler("theirs")));
		Polling.await("listening").until(() -> Internals.of(worker).workerStatus().listening());
		this.nodes.start((node) -> node.workOn("ours", 2).handler(handler("ours")));
		UUID job = database.queue()
			.enqueue("theirs", "x", EnqueueOptions.defaults().queue("theirs").runAt(Instant.now().plusSeconds(1)));
		Polling.await("job ran").atMost(SOON).until(() -> this.nodes.job(job).state() == JobState.SUCCEEDED);
	}

	/**
	 * Runs {@code LISTEN} on one connection and has the notifications read from another,
	 * as a pooler in transaction mode does.
	 */
	private static final class Pooler extends DelegatingDataSource {

		private final Connection other;

		private volatile boolean pooling = true;

		Pooler(DataSource target, Connection other) {
			super(target);
			this.other = other;
		}

		@Override
		public Connection getConnection() throws SQLException {
			Connection connection = super.getConnection();
			return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Connection.class },
					(proxy, method, arguments) -> {
						boolean elsewhere = this.pooling && method.getName().equals("unwrap");
						return ReflectionUtils.invokeMethod(method, (elsewhere) ? this.other : connection, arguments);
					});
		}

	}

}
