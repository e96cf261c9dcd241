package dev.workhorse.growth;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.FrozenClock;
import dev.workhorse.internal.worker.dispatch.QueueDispatcher;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A limited queue costs no more for the ended jobs of other keys that an old snapshot
 * keeps, or for keys that cannot start a job.
 */
@Tag(Kind.COST)
class LimitedQueueGrowthIntegrationTests extends AbstractGrowthTests {

	private static final String END_JOBS = """
			insert into workhorse.job_run (job_id, queue, type, state, priority, run_at, concurrency_key)
			select id, queue, type, 'ready', 0, created_at, 'key-' || nullif(mod(cast(payload as integer), 1000), 0)
			from workhorse.job;
			update workhorse.job_run
			set state = 'running', attempt = 1, worker = job_id, started_at = run_at, lease_until = run_at;
			delete from workhorse.job_run;
			delete from workhorse.job""";

	@ParameterizedTest
	@ValueSource(strings = { "ordered", "per key", "total", "rate", "rate per key" })
	void loneJobReadsNoEndedJobsOfOtherKeys(String limit) {
		assertFlat("blocks for a job under an old snapshot, " + limit, 2_000, (size) -> {
			try (Connection report = this.database.database().newConnection();
					Statement statement = report.createStatement()) {
				statement.execute("begin isolation level repeatable read; select 1");
				seedJobs("ended", size);
				this.jdbc.execute(END_JOBS);
				start((payload, job) -> null, (builder) -> limit(builder, limit));
				return FrozenClock.during(this::blocksPerJob);
			}
			catch (SQLException ex) {
				throw new IllegalStateException(ex);
			}
		});
	}

	private static WorkhorseBuilder limit(WorkhorseBuilder builder, String limit) {
		return switch (limit) {
			case "ordered" -> builder.ordered("default");
			case "per key" -> builder.limitPerKey("default", 1);
			case "total" -> builder.limitTotal("default", 100);
			case "rate" -> builder.limitRate("default", 100, Duration.ofMinutes(1));
			default -> builder.limitRatePerKey("default", 100, Duration.ofMinutes(1));
		};
	}

	/** The median leaves out the first claim, which is a sweep. */
	private long blocksPerJob() {
		poll();
		assertThat(this.loops.parts().snapshot().exists()).isTrue();
		return LongStream.range(0, 7).map((i) -> {
			UUID job = this.node.queue()
				.enqueue("work", "", EnqueueOptions.defaults().concurrencyKey("key-%d-new".formatted(i)));
			return blocks(() -> assertThat(this.loops.claim("default", 10)).containsExactly(job));
		}).sorted().toArray()[3];
	}

	@ParameterizedTest
	@ValueSource(ints = { 100, 3_000 })
	void idleNodeSendsTwoStatementsASecondForKeysBehindRetriesAndReadsOneSlice(int keys) {
		start((payload, job) -> null, (builder) -> builder.ordered("default"));
		seedKeysBehindRetries(keys);
		long blocks = FrozenClock.during(() -> {
			idle(3);
			this.counter.reset();
			return blocks(() -> idle(10));
		});
		assertThat(this.counter.statements()).as("statements in ten seconds").isEqualTo(20);
		assertThat(blocks / 10).as("blocks a second").isBetween(100L, 15_000L);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 5, 99 })
	void lingeringBatchHandlerAddsNoClaimsForBlockedKeys(int lingering) {
		HandlerDefinition batch = HandlerDefinition.ofBatch("batch", String.class, 100, (items) -> {
		}).linger(Duration.ofMinutes(1));
		assertFlat("statements for ten jobs beside blocked keys and a lingering batch of " + lingering, 200, (keys) -> {
			start((payload, job) -> null, (builder) -> builder.ordered("default").handler(batch));
			seedKeysBehindRetries(keys);
			for (int i = 0; i < lingering; i++) {
				this.node.queue().enqueue("batch", "", EnqueueOptions.defaults().concurrencyKey("batch-" + i));
			}
			return FrozenClock.during(this::statementsForTenJobs);
		});
	}

	private long statementsForTenJobs() {
		idle(3);
		// Idling has moved only the node's clock, so it must read the database's again.
		poll();
		this.counter.reset();
		for (int i = 0; i < 10; i++) {
			UUID job = this.node.queue().enqueue("work", "", EnqueueOptions.defaults().concurrencyKey("new-" + i));
			List<UUID> claimed = new ArrayList<>();
			do {
				claimed.addAll(this.loops.claim("default", 10));
			}
			while (this.loops.queue("default").isWithinRound());
			assertThat(claimed).containsExactly(job);
		}
		return this.counter.statements();
	}

	private void seedKeysBehindRetries(int keys) {
		seedJobs("work", 2 * keys);
		sql("""
				insert into workhorse.job_run (job_id, queue, type, state, priority, run_at, concurrency_key, holds_key)
				select id, queue, type, case when retries then 'scheduled' else 'ready' end, 0,
				  case when retries then now() + interval '1 day' else created_at end, 'key-' || (n + 1) / 2, retries
				from workhorse.job, cast(payload as integer) as n, lateral (select mod(n, 2) = 0 as retries) as kind""");
	}

	/** Poll once a second, and claim after each poll and whenever the dispatcher asks. */
	private void idle(int seconds) {
		QueueDispatcher dispatcher = this.loops.parts().dispatchers().get("default");
		for (int second = 0; second < seconds; second++) {
			poll();
			Duration left = Duration.ofSeconds(1);
			for (Duration wait = dispatcher.runOnce(); wait.compareTo(left) < 0; wait = dispatcher.runOnce()) {
				NodeClock.advance(wait);
				left = left.minus(wait);
			}
			NodeClock.advance(left);
		}
	}

}
