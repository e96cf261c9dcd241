package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Invariants;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.Attempts;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.Work;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How many jobs of a group run at once, and how fast the jobs of a queue start, on all
 * nodes together.
 */
class LimitsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	@Test
	void noMoreThanTheLimitOfAGroupRunAtOnceOnTwoNodes() {
		// seen elsewhere: rails/solid_queue#689
		Map<String, AtomicInteger> most = new ConcurrentHashMap<>();
		HandlerDefinition handler = counting("grouped", Duration.ofMillis(10), most);
		List<UUID> jobs = new ArrayList<>();
		for (int i = 0; i < 120; i++) {
			String group = "group-" + i % 3;
			jobs.add(database.queue()
				.enqueue("grouped", group, EnqueueOptions.defaults().queue("groups").concurrencyKey(group)));
		}
		for (int i = 0; i < 2; i++) {
			this.nodes.start((node) -> node.workOn("groups", 32).limitPerKey("groups", 2).handler(handler));
		}
		jobs.forEach((job) -> this.nodes.await(job, JobState.SUCCEEDED));
		assertThat(most).hasSize(3);
		assertThat(most.values()).extracting(AtomicInteger::get).allSatisfy((n) -> assertThat(n).isBetween(1, 2));
		assertThat(most.values()).extracting(AtomicInteger::get).contains(2);
	}

	@Test
	void noMoreThanTheLimitOfAQueueRunAtOnceOnTwoNodes() {
		Map<String, AtomicInteger> most = new ConcurrentHashMap<>();
		HandlerDefinition handler = counting("total", Duration.ofMillis(5), most);
		for (int i = 0; i < 200; i++) {
			database.queue().enqueue("total", "any", EnqueueOptions.defaults().queue("total"));
		}
		for (int i = 0; i < 2; i++) {
			// polls come later than the test is patient
			this.nodes.start((node) -> node.pollInterval(Duration.ofMinutes(1))
				.lease(Duration.ofMinutes(5))
				.workOn("total", 16)
				.limitTotal("total", 3)
				.handler(handler));
		}
		Polling.await("all have run").until(() -> database.count("job_run where queue = 'total'") == 0);
		assertThat(most.get("any")).hasValue(3);
	}

	@Test
	@Tag(Kind.PROCESS)
	void limitsOfAQueueAndOfItsKeysHoldTogether() {
		Map<String, AtomicInteger> most = new ConcurrentHashMap<>();
		HandlerDefinition handler = counting("both", Duration.ofMillis(5), most);
		AtomicInteger mostOfAll = new AtomicInteger();
		for (int i = 0; i < 200; i++) {
			String key = "key-" + i % 4;
			database.queue().enqueue("both", key, EnqueueOptions.defaults().queue("both").concurrencyKey(key));
		}
		for (int i = 0; i < 2; i++) {
			this.nodes
				.start((node) -> node.workOn("both", 16).limitTotal("both", 5).limitPerKey("both", 2).handler(handler));
		}
		Polling.await("all have run").until(() -> {
			long running = database.count("job_run where queue = 'both' and state = 'running'");
			mostOfAll.accumulateAndGet(Math.toIntExact(running), Math::max);
			return database.count("job_run where queue = 'both'") == 0;
		});
		assertThat(mostOfAll).hasValue(5);
		assertThat(most).hasSize(4);
		assertThat(most.values()).extracting(AtomicInteger::get).allSatisfy((n) -> assertThat(n).isBetween(1, 2));
	}

	@Test
	@Tag(Kind.PROCESS)
	void higherLimitsHoldWhileNodesHaveDifferentOnes() {
		Map<String, AtomicInteger> most = new ConcurrentHashMap<>();
		HandlerDefinition handler = counting("changed", Duration.ofMillis(10), most);
		EnqueueOptions.Schedulable options = EnqueueOptions.defaults().queue("changed");
		for (int i = 0; i < 100; i++) {
			database.queue().enqueue("changed", "one", options.concurrencyKey("one"));
			database.queue().enqueue("changed", "two", options.concurrencyKey("two"));
		}
		for (int limit : List.of(1, 4)) {
			this.nodes.start((node) -> node.workOn("changed", 16)
				.limitTotal("changed", limit + 2)
				.limitPerKey("changed", limit)
				.limitRate("changed", 100 * limit * limit, Duration.ofSeconds(1))
				.handler(handler));
		}
		Polling.await("all have run").until(() -> database.count("job_run where queue = 'changed'") == 0);
		assertThat(most.values()).extracting(AtomicInteger::get).allSatisfy((n) -> assertThat(n).isBetween(3, 4));
	}

	@Test
	@Tag(Kind.PROCESS)
	void limitHoldsWhileOthersLockRows() {
		Map<String, AtomicInteger> most = new ConcurrentHashMap<>();
		List<EnqueueRequest> jobs = new ArrayList<>();
		for (int i = 0; i < 1_000; i++) {
			String key = "key-" + i % 50;
			jobs.add(new EnqueueRequest("locked", key,
					EnqueueOptions.defaults().queue("locked").concurrencyKey(key).priority(i % 3)));
		}
		database.queue().enqueueAll(jobs);
		HandlerDefinition handler = counting("locked", Duration.ofMillis(1), most);
		for (int i = 0; i < 2; i++) {
			this.nodes.start((node) -> node.workOn("locked", 60).limitPerKey("locked", 1).handler(handler));
		}
		Polling.await("all have run").until(() -> {
			database.transaction().executeWithoutResult((status) -> {
				database.jdbc()
					.queryForList("select job_id from workhorse.job_run where state = 'ready' limit 5"
							+ " for update skip locked");
				Work.simulate(Duration.ofMillis(5));
			});
			return database.count("job_run where queue = 'locked'") == 0;
		});
		assertThat(most).hasSize(50);
		assertThat(most.values()).extracting(AtomicInteger::get).containsOnly(1);
	}

	@Test
	@Tag(Kind.COST)
	void quickJobsAreClaimedAheadUnlessTheirStartsCount() {
		assertThat(largestClaim((node) -> node.limitPerKey("quick", 1))).isGreaterThan(10);
		assertThat(largestClaim((node) -> node.ordered("quick"))).isGreaterThan(10);
		assertThat(largestClaim((node) -> node.limitTotal("quick", 40))).as("other nodes find half of the seats")
			.isBetween(11, 20);
		assertThat(largestClaim((node) -> node.limitRate("quick", 1_000_000, Duration.ofSeconds(1)))).isOne();
		assertThat(largestClaim((node) -> node.limitRatePerKey("quick", 1_000_000, Duration.ofSeconds(1)))).isOne();
	}

	/**
	 * How many jobs a node with one slot has claimed at once, each of another key.
	 */
	private int largestClaim(UnaryOperator<WorkhorseBuilder> limit) {
		this.nodes.freezeClock();
		AtomicInteger largest = new AtomicInteger();
		Workhorse node = this.nodes.start((builder) -> limit.apply(builder.workOn("quick", 1))
			.handler(HandlerDefinition.of("quick", Integer.class, (payload, context) -> payload))
			.listener(new WorkhorseListener() {

				@Override
				public void onClaim(String name, int claimed) {
					largest.accumulateAndGet(claimed, Math::max);
				}

			}));
		EnqueueOptions.Schedulable options = EnqueueOptions.defaults().queue("quick");
		database.queue()
			.enqueueAll(IntStream.range(0, 60)
				.mapToObj((key) -> new EnqueueRequest("quick", key, options.concurrencyKey("key-" + key)))
				.toList());
		this.nodes.pollAndClaim();
		Polling.await("all have run").until(() -> database.count("job_run where queue = 'quick'") == 0);
		node.stop(Duration.ZERO);
		return largest.get();
	}

	/**
	 * A handler that notes how many jobs with the same payload run at once.
	 */
	private static HandlerDefinition counting(String type, Duration time, Map<String, AtomicInteger> most) {
		Map<String, AtomicInteger> running = new ConcurrentHashMap<>();
		return HandlerDefinition.of(type, String.class, (payload, context) -> {
			String name = String.valueOf(payload);
			int now = running.computeIfAbsent(name, (key) -> new AtomicInteger()).incrementAndGet();
			most.computeIfAbsent(name, (key) -> new AtomicInteger()).accumulateAndGet(now, Math::max);
			Work.simulate(time);
			running.get(name).decrementAndGet();
			return null;
		});
	}

	@Test
	void fullGroupBlocksNeitherOtherGroupsNorJobsWithoutOne() {
		List<UUID> blocked = new ArrayList<>();
		for (int i = 0; i < 50; i++) {
			blocked.add(enqueue("full", "full"));
		}
		database.jdbc().update("""
				update workhorse.job_run
				set state = 'running', attempt = 1, fence = 1, worker = gen_random_uuid(), started_at = now(),
				    lease_until = now() + interval '1 hour'
				where job_id = ?
				""", blocked.get(0));
		UUID other = enqueue("other", "free");
		UUID none = database.queue().enqueue("mixed", "x", EnqueueOptions.defaults().queue("mixed"));
		this.nodes.start((node) -> node.workOn("mixed", 4)
			.limitPerKey("mixed", 1)
			.handler(HandlerDefinition.of("mixed", String.class, (payload, context) -> payload)));
		this.nodes.await(other, JobState.SUCCEEDED);
		this.nodes.await(none, JobState.SUCCEEDED);
		assertThat(this.nodes.job(blocked.get(1)).state()).isEqualTo(JobState.READY);
		// the node that held it has died
		database.jdbc()
			.update("update workhorse.job_run set lease_until = now() - interval '1 s' where job_id = ?",
					blocked.get(0));
		blocked.forEach((job) -> this.nodes.await(job, JobState.SUCCEEDED));
	}

	@Test
	void endOfAJobStartsTheNextOfItsKeyWithoutAPoll() {
		int keys = 60;
		AtomicReference<Throwable> violation = new AtomicReference<>();
		HandlerDefinition handler = HandlerDefinition.of("chained", Integer.class, (payload, context) -> {
			try {
				Invariants.checkLimitPerKey(database.dataSource(), "chains", 1);
			}
			catch (Throwable ex) {
				violation.set(ex);
			}
			return null;
		});
		for (int i = 0; i < 4 * keys; i++) {
			database.queue()
				.enqueue("chained", i, EnqueueOptions.defaults().queue("chains").concurrencyKey("key-" + i % keys));
		}
		for (int i = 0; i < 2; i++) {
			// polls and heartbeats come later than the test is patient
			this.nodes.start((node) -> node.pollInterval(Duration.ofMinutes(1))
				.lease(Duration.ofMinutes(5))
				.workOn("chains", 40)
				.limitPerKey("chains", 1)
				.handler(handler));
		}
		Polling.await("all have run").until(() -> database.count("job_run where queue = 'chains'") == 0);
		assertThat(violation).hasNullValue();
	}

	@Test
	void keysOfOnePriorityAreServedRoundRobin() {
		List<String> ran = new CopyOnWriteArrayList<>();
		EnqueueOptions.Schedulable options = EnqueueOptions.defaults().queue("turns");
		for (int i = 0; i < 10; i++) {
			database.queue().enqueue("turn", "many", options.concurrencyKey("many"));
		}
		database.queue().enqueue("turn", "late", options.concurrencyKey("late"));
		database.queue().enqueue("turn", "later", options.concurrencyKey("more"));
		database.queue().enqueue("turn", "urgent", options.concurrencyKey("zero").priority(1));
		this.nodes.start((node) -> node.workOn("turns", 1)
			.limitPerKey("turns", 1)
			.handler(HandlerDefinition.of("turn", String.class,
					(payload, context) -> ran.add(String.valueOf(payload)))));
		Polling.await("all have run").until(() -> ran.size() == 13);
		assertThat(ran.get(0)).isEqualTo("urgent");
		assertThat(ran.subList(1, 4)).containsExactlyInAnyOrder("many", "late", "later");
	}

	@Test
	void queueStartsNoMoreThanItsRateAllowsOnTwoNodes() {
		AtomicInteger starts = new AtomicInteger();
		for (int i = 0; i < 40; i++) {
			database.queue().enqueue("rated", i, EnqueueOptions.defaults().queue("rated"));
		}
		Instant begin = freezeClock();
		for (int i = 0; i < 2; i++) {
			this.nodes.start((node) -> node.workOn("rated", 16)
				.limitRate("rated", 10, Duration.ofSeconds(1))
				.handler(HandlerDefinition.of("rated", Integer.class, (payload, context) -> starts.incrementAndGet())));
		}
		Polling.await("a full bucket has started").until(() -> starts.get() >= 10);
		Duration taken = runAll("rated", begin);
		assertThat(starts).hasValue(40);
		// ten at once, then ten a second
		assertThat(taken).isGreaterThan(Duration.ofMillis(2_800));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void startCountsFromTheCallOfAHandlerThatBeginsLate(boolean perKey) {
		String queue = database.unique("late");
		Duration period = Duration.ofHours(1);
		Duration late = Duration.ofMillis(600);
		AtomicReference<Instant> called = new AtomicReference<>();
		database.queue().enqueue("late", 1, EnqueueOptions.defaults().queue(queue).concurrencyKey("key"));
		this.nodes.start((node) -> ((perKey) ? node.workOn(queue, 1).limitRatePerKey(queue, 1, period)
				: node.workOn(queue, 1).limitRate(queue, 1, period))
			.handler(HandlerDefinition.of("late", Integer.class, (payload, context) -> null))
			.listener(new WorkhorseListener() {

				@Override
				public void onAttemptStart(WorkhorseListener.AttemptStarted started) {
					database.clock().advance(late);
					NodeClock.advance(late);
					called.set(Attempts.jdbc(database).now());
				}

			}));
		Polling.await()
			.until(() -> called.get() != null && database
				.count("start_log where queue = '%s' and at >= '%s'".formatted(queue, called.get())) == 1);
	}

	@Test
	void jobsOfAKeyStartNoFasterThanItsRateAllowsOnTwoNodes() {
		Map<String, AtomicInteger> starts = new ConcurrentHashMap<>();
		for (int i = 0; i < 40; i++) {
			String key = (i < 30) ? "many" : "few";
			database.queue().enqueue("rated-key", key, EnqueueOptions.defaults().queue("keys").concurrencyKey(key));
		}
		Instant begin = freezeClock();
		for (int i = 0; i < 2; i++) {
			this.nodes.start(
					(node) -> node.workOn("keys", 16)
						.limitRatePerKey("keys", 10, Duration.ofSeconds(1))
						.handler(HandlerDefinition.of("rated-key", String.class,
								(key, context) -> starts
									.computeIfAbsent(String.valueOf(key), (name) -> new AtomicInteger())
									.incrementAndGet())));
		}
		Duration taken = runAll("keys", begin);
		// ten at once, then ten a second
		assertThat(taken).isBetween(Duration.ofMillis(1_900), Duration.ofSeconds(10));
		assertThat(starts.get("many")).hasValue(30);
	}

	@Test
	void nextStartOfAKeyWaitsNeitherForAPollNorForAnEnd() {
		AtomicInteger starts = new AtomicInteger();
		CountDownLatch end = new CountDownLatch(1);
		for (int i = 0; i < 5; i++) {
			database.queue().enqueue("paced", i, EnqueueOptions.defaults().queue("paced").concurrencyKey("one"));
		}
		this.nodes.start((node) -> node.pollInterval(Duration.ofMinutes(1))
			.lease(Duration.ofHours(1))
			.workOn("paced", 10)
			.limitRatePerKey("paced", 1, Duration.ofMillis(100))
			.handler(HandlerDefinition.of("paced", Integer.class, (payload, context) -> {
				starts.incrementAndGet();
				end.await();
				return null;
			})));
		Polling.await("all have started").until(() -> starts.get() == 5);
		end.countDown();
		Polling.await("all have run").until(() -> database.count("job_run where queue = 'paced'") == 0);
	}

	@Test
	@Tag(Kind.PROCESS)
	void higherRateHoldsWhileNodesHaveDifferentOnes() {
		AtomicInteger starts = new AtomicInteger();
		for (int i = 0; i < 60; i++) {
			database.queue().enqueue("rates", i, EnqueueOptions.defaults().queue("rates"));
		}
		Instant begin = freezeClock();
		for (int rate : List.of(1, 20)) {
			this.nodes.start((node) -> node.workOn("rates", 16)
				.limitRate("rates", rate, Duration.ofSeconds(1))
				.handler(HandlerDefinition.of("rates", Integer.class, (payload, context) -> starts.incrementAndGet())));
		}
		Duration taken = runAll("rates", begin);
		assertThat(starts).hasValue(60);
		assertThat(taken).isBetween(Duration.ofMillis(1_900), Duration.ofSeconds(20));
	}

	private static Instant freezeClock() {
		database.clock().freezeAt(database.clock().now());
		return database.clock().now();
	}

	/**
	 * Move the frozen clock whenever the nodes have run what they may.
	 * @return how long the jobs of the queue took by that clock
	 */
	private Duration runAll(String queue, Instant begin) {
		String runs = "job_run where queue = '" + queue + "'";
		Polling.await("all have run").until(() -> {
			this.nodes.pollAndClaim();
			Polling.await("the claimed jobs").until(() -> database.count(runs + " and state = 'running'") == 0);
			if (database.count(runs) == 0) {
				return true;
			}
			database.clock().advance(Duration.ofMillis(250));
			return false;
		});
		return Duration.between(begin, database.clock().now());
	}

	private static UUID enqueue(String payload, String group) {
		return database.queue()
			.enqueue("mixed", payload, EnqueueOptions.defaults().queue("mixed").concurrencyKey(group));
	}

}
