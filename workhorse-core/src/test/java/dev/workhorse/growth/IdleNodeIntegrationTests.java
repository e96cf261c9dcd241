package dev.workhorse.growth;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.maintenance.Review;
import dev.workhorse.internal.operations.attention.IssueLog;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How many statements a second a node sends while it has nothing to claim, for each kind
 * of queue and of pause. The database's clock stands still, so no pause or rate ends.
 */
@Tag(Kind.COST)
class IdleNodeIntegrationTests {

	private static final Duration HOUR = Duration.ofHours(1);

	/** The listener tests its connection by the real time, which a test cannot move. */
	private static final int ECHOES_PER_MINUTE = 6;

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2030-01-01T00:00:00Z"));

	private final Nodes nodes = new Nodes(database);

	private final String queue = database.unique("queue");

	private final StatementCounter counter = StatementCounter.on(database.dataSource());

	private final CountDownLatch end = new CountDownLatch(1);

	private final SoftAssertions budgets = new SoftAssertions();

	@AfterEach
	void stop() {
		this.end.countDown();
		this.nodes.close();
		database.jobs().resume(this.queue);
	}

	@ParameterizedTest
	@EnumSource
	void staysWithinItsBudget(QueueKind kind) {
		Loops loops = start(kind);
		measure(loops, Content.EMPTY);
		enqueue("unhandled");
		measure(loops, Content.UNHANDLED_JOB);
		database.jobs().resume(this.queue);
		Stream.of(this.queue, this.queue, this.queue).forEach(this::enqueue);
		measure(loops, Content.BLOCKED_JOBS);
		this.budgets.assertAll();
	}

	@Test
	void defaultNodeSendsAtMostNinetyStatementsAMinute() {
		try (CoreDatabase empty = CoreDatabase.create()) {
			StatementCounter all = StatementCounter.on(empty.dataSource());
			Workhorse node = Workhorse.builder(all.dataSource())
				.handler(HandlerDefinition.of("work", Integer.class, (payload, job) -> null))
				.build();
			node.start();
			try {
				Polling.await("listening").until(() -> Internals.of(node).workerStatus().listening());
				// only then is the key secret checked, and has a result been stored
				UUID job = node.queue().enqueue("work", 1, EnqueueOptions.idempotencyKey("key"));
				Polling.await("the job has succeeded")
					.until(() -> empty.jobs().find(job).orElseThrow().state() == JobState.SUCCEEDED);
				passMinute(Loops.of(node));
				long start = NodeClock.nanos();
				all.reset();
				passMinute(Loops.of(node));
				// a transaction has a begin and an end
				int sent = all.statements() + 2 * (all.commits() + all.rollbacks());
				double minutes = (double) (NodeClock.nanos() - start) / Duration.ofMinutes(1).toNanos();
				assertThat(sent).as("%s", byBeginning(all)).isBetween(60, (int) (90 * minutes) - ECHOES_PER_MINUTE);
			}
			finally {
				node.stop(Duration.ZERO);
			}
		}
	}

	private static Map<String, Long> byBeginning(StatementCounter counter) {
		return counter.sql()
			.stream()
			.map((sql) -> StringUtils.truncate(sql.replaceAll("\\s+", " "), 80))
			.collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
	}

	private static void passMinute(Loops loops) {
		for (int second = 0; second < 60; second++) {
			loops.advanceAndRun(Duration.ofSeconds(1));
		}
	}

	private Loops start(QueueKind kind) {
		HandlerDefinition handler = switch (kind) {
			case BATCH -> HandlerDefinition.ofBatch(this.queue, Integer.class, 2, (items) -> this.end.await());
			case LINGERING_BATCH -> HandlerDefinition.ofBatch(this.queue, Integer.class, 9, (items) -> this.end.await())
				.linger(Duration.ofMinutes(1));
			default -> HandlerDefinition.of(this.queue, Integer.class, (payload, job) -> {
				this.end.await();
				return null;
			});
		};
		Workhorse node = this.nodes.start((builder) -> kind.settings.apply(builder.workOn(this.queue, 5), this.queue)
			.workerDataSource(this.counter.dataSource())
			.pollInterval(Duration.ofSeconds(1))
			.lease(HOUR)
			.maintenanceInterval(HOUR)
			.handler(handler));
		Polling.await("listening").until(() -> Internals.of(node).workerStatus().listening());
		// Like maintenance, they run once a minute. The budget of a minute has their
		// work.
		Loops.of(node).loop(IssueLog.class).stop();
		Loops.of(node).loop(Review.class).stop();
		return Loops.of(node);
	}

	private void enqueue(String type) {
		database.queue().enqueue(type, 1, EnqueueOptions.defaults().queue(this.queue).concurrencyKey("key"));
	}

	private void measure(Loops loops, Content content) {
		for (Pause pause : Pause.values()) {
			store(pause);
			loops.poll();
			// After a breaker has closed, the node claims for each slot that it adds.
			loops.advanceAndRun(Duration.ofSeconds(5));
			this.nodes.pollAndClaim();
			long start = NodeClock.nanos();
			this.counter.reset();
			for (int i = 0; i < 60; i++) {
				loops.advanceAndRun(Duration.ofMillis(100));
			}
			int statements = this.counter.statements();
			long polls = Duration.ofNanos(NodeClock.nanos() - start).toSeconds() + 1;
			// Loops that run once or twice a minute may fall into the time.
			this.budgets.assertThat((long) statements)
				.as("statements of %d polls: %s, pause: %s: %s", polls, content, pause, byBeginning(this.counter))
				.isLessThanOrEqualTo(polls * budget(content, pause) + 4);
		}
	}

	private static int budget(Content content, Pause pause) {
		return switch (pause) {
			case NONE -> (content == Content.BLOCKED_JOBS) ? 2 : 1;
			case OPERATOR -> 1;
			case UNTIL_A_TIME, HANDLER, BREAKER -> 2;
			// it also asks whether it is another node's turn, locks the breaker and
			// claims
			case PROBE_DUE -> (content == Content.EMPTY) ? 2 : 5;
		};
	}

	private void store(Pause pause) {
		if (pause == Pause.NONE) {
			database.jobs().resume(this.queue);
			return;
		}
		database.jdbc()
			.update("""
					insert into workhorse.queue_control (queue, paused_at, paused_by, reason, source, until, probe_at)
					select ?, now, 'test', 'test', %s from workhorse.clock() as now
					on conflict (queue) do update
					set (source, until, probe_at) = (excluded.source, excluded.until, excluded.probe_at)"""
				.formatted(pause.values), this.queue);
	}

	enum QueueKind {

		PLAIN((node, queue) -> node.workOn(queue, 1)),

		TOTAL_CONCURRENCY((node, queue) -> node.limitTotal(queue, 1)),

		RATE_LIMIT((node, queue) -> node.limitRate(queue, 1, HOUR)),

		CONCURRENCY_PER_KEY((node, queue) -> node.limitPerKey(queue, 1)),

		RATE_LIMIT_PER_KEY((node, queue) -> node.limitRatePerKey(queue, 1, HOUR)),

		ORDERED(WorkhorseBuilder::ordered),

		ALL_LIMITS((node, queue) -> node.limitTotal(queue, 9)
			.limitRate(queue, 1_000, Duration.ofSeconds(1))
			.limitRatePerKey(queue, 1_000, Duration.ofSeconds(1))
			.ordered(queue)),

		BATCH((node, queue) -> node.workOn(queue, 1)),

		LINGERING_BATCH((node, queue) -> node);

		@SuppressWarnings("ImmutableEnumChecker")
		private final BiFunction<WorkhorseBuilder, String, WorkhorseBuilder> settings;

		QueueKind(BiFunction<WorkhorseBuilder, String, WorkhorseBuilder> settings) {
			this.settings = settings;
		}

	}

	private enum Content {

		EMPTY, UNHANDLED_JOB,

		/** Ready jobs wait for a slot, a limit or the rest of their batch. */
		BLOCKED_JOBS

	}

	private enum Pause {

		NONE(""),

		OPERATOR("'operator', 'infinity', null"),

		UNTIL_A_TIME("'operator', now + interval '1 hour', null"),

		HANDLER("'handler', now + interval '1 hour', null"),

		BREAKER("'breaker', now, now + interval '1 minute'"),

		PROBE_DUE("'breaker', now, now");

		/** Its source, end and next probe. */
		private final String values;

		Pause(String values) {
			this.values = values;
		}

	}

}
