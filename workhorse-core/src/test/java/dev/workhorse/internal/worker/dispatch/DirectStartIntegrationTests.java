package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.LostAnswers;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.Outage;
import dev.workhorse.internal.worker.poll.JobPromoter;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * When the request that accepts a job also claims it. Both clocks stand still, so the
 * node never polls by itself.
 */
@Tag(Kind.EXHAUSTIVE)
class DirectStartIntegrationTests {

	private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

	private static final Duration LEASE = Duration.ofHours(1);

	private static final Audit AUDIT = new Audit("ada", "test");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(NOW);

	private final Nodes nodes = new Nodes(database);

	private final String queue = database.unique("direct");

	private final EnqueueOptions.Schedulable options = EnqueueOptions.defaults().queue(this.queue);

	private final LostAnswers callers = new LostAnswers(database.dataSource(), "others_ready");

	private final StatementCounter statements = StatementCounter.on(database.dataSource());

	private final Outage worker = new Outage(this.statements.dataSource());

	private final CountDownLatch go = new CountDownLatch(1);

	/** The payload and attempt of each call of a handler. */
	private final List<String> calls = new CopyOnWriteArrayList<>();

	private final List<String> told = new CopyOnWriteArrayList<>();

	private volatile Runnable onEnqueue = () -> {
	};

	private ThreadFactory threads = SharedThreads.factory("handler");

	private Workhorse node;

	@AfterEach
	void stop() {
		this.go.countDown();
		this.worker.end();
		this.nodes.close();
	}

	@Test
	void runIsStoredAsAnOrdinaryClaimLeavesIt() {
		start(10);
		UUID direct = enqueue("a");
		UUID ordinary = new TransactionTemplate(new JdbcTransactionManager(this.callers))
			.execute((status) -> enqueue("a"));
		awaitCalls(2);
		assertThat(wasClaimedOnAcceptance(direct)).isTrue();
		assertThat(wasClaimedOnAcceptance(ordinary)).isFalse();
		assertThat(run(direct)).isEqualTo(run(ordinary));
		this.go.countDown();
		assertThat(this.nodes.await(direct, JobState.SUCCEEDED).attempt()).isOne();
	}

	@Test
	void poolWithoutAutoCommitMakesNoDifference() {
		try (HikariDataSource pool = database.database().newDataSource((config) -> config.setAutoCommit(false))) {
			this.callers.setTargetDataSource(pool);
			start(10);
			assertThat(wasClaimedOnAcceptance(enqueue("a"))).isTrue();
			stop();
		}
	}

	@Test
	void workerSendsNoClaim() {
		start(10);
		this.go.countDown();
		this.statements.reset();
		this.nodes.await(enqueue("a"), JobState.SUCCEEDED);
		assertThat(this.statements.sql()).anyMatch((sql) -> sql.contains("from ended"))
			.noneMatch((sql) -> sql.contains("picked"));
	}

	@Test
	void handlerGetsThePayloadInItsStoredForm() {
		start(10);
		Map<String, Integer> payload = new LinkedHashMap<>();
		payload.put("zebra", 1);
		payload.put("ant", 2);
		assertThat(wasClaimedOnAcceptance(enqueue(payload))).isTrue();
		awaitCalls(1);
		assertThat(this.calls).containsExactly("{ant=2, zebra=1} 1");
	}

	@Test
	void listenersHearOfTheJobBeforeItIsClaimed() {
		start(10);
		assertThat(wasClaimedOnAcceptance(enqueue("a"))).isTrue();
		awaitCalls(1);
		assertThat(this.told).containsExactly("enqueue", "claim", "start");
	}

	@Test
	void repeatsStartNothingAndKeepNoSlot() {
		start(4);
		EnqueueOptions keyed = EnqueueOptions.idempotencyKey(this.queue).queue(this.queue);
		UUID first = this.node.queue().enqueue("work", "a", keyed);
		assertThat(wasClaimedOnAcceptance(first)).isTrue();
		EnqueueOptions elsewhere = EnqueueOptions.idempotencyKey(this.queue + "-2").queue(this.queue);
		UUID unseen = database.queue().enqueue("work", "b", elsewhere);
		this.nodes.pollAndClaim();
		assertThat(this.node.queue().enqueue("work", "a", keyed)).isEqualTo(first);
		assertThat(this.node.queue().enqueue("work", "b", elsewhere)).isEqualTo(unseen);
		assertThat(wasClaimedOnAcceptance(enqueue("c"))).isTrue();
		awaitCalls(3);
		assertThat(this.calls).containsExactlyInAnyOrder("a 1", "b 1", "c 1");
	}

	static Stream<Arguments> requestsThatNeedAnOrdinaryClaim() {
		return Stream.of(options("delay", (options) -> options.delay(Duration.ofMillis(1))),
				options("runAt", (options) -> options.runAt(NOW)),
				options("deadline", (options) -> options.deadline(NOW.plus(Duration.ofDays(1)))),
				options("one attempt", (options) -> options.maxAttempts(1)),
				options("concurrency key", (options) -> options.concurrencyKey("a")),
				request("prerequisite",
						(test) -> test.node.queue().enqueue("work", "a", test.options.after(test.enqueue("first")))),
				request("handler with one attempt", (test) -> test.node.queue().enqueue("once", "a", test.options)),
				request("batch handler", (test) -> test.node.queue().enqueue("batch", "a", test.options)),
				request("no handler", (test) -> test.node.queue().enqueue("unhandled", "a", test.options)),
				request("large payload", (test) -> test.enqueue("a".repeat(8 * 1024))),
				request("dedupe key", (test) -> test.node.conductor()
					.invoke("work", "a", InvokeOptions.dedupeKey("a").queue(test.queue))));
	}

	private static Arguments options(String name, Function<EnqueueOptions.Schedulable, EnqueueOptions> change) {
		return request(name, (test) -> test.node.queue().enqueue("work", "a", change.apply(test.options)));
	}

	private static Arguments request(String name, Function<DirectStartIntegrationTests, UUID> request) {
		return Arguments.argumentSet(name, request);
	}

	@ParameterizedTest
	@MethodSource("requestsThatNeedAnOrdinaryClaim")
	void jobWaitsForAnOrdinaryClaim(Function<DirectStartIntegrationTests, UUID> request) {
		start(10);
		assertThat(wasClaimedOnAcceptance(request.apply(this))).isFalse();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void oneSlotStaysFreeForOrdinaryClaims(int slots) {
		start(slots);
		assertThat(wasClaimedOnAcceptance(enqueue("a"))).isEqualTo(slots == 2);
	}

	@Test
	void queueWithLimitsIsLeftToOrdinaryClaims() {
		database.jobs().overrideLimits(this.queue, QueueLimits.none().withTotalConcurrency(5), AUDIT);
		start(10);
		assertThat(wasClaimedOnAcceptance(enqueue("a"))).isFalse();
	}

	@Test
	void pauseThatTheNodeHasNotHeardOfStillApplies() {
		start(10);
		database.jobs().pause(this.queue, AUDIT);
		UUID job = enqueue("a");
		this.nodes.pollAndClaim();
		assertThat(this.nodes.job(job).state()).isEqualTo(JobState.READY);
	}

	@Test
	void backlogThatTheNodeHasNotHeardOfGoesFirst() {
		start(4);
		enqueueElsewhere(4);
		UUID job = enqueue("late");
		awaitCalls(4);
		assertThat(this.calls).containsOnly("urgent 1");
		assertThat(this.nodes.job(job).state()).isEqualTo(JobState.READY);
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void otherReadyJobsStartWithoutAPollAndNeedSlotsOfTheirOwn(int others) {
		start(4);
		enqueueElsewhere(others);
		assertThat(wasClaimedOnAcceptance(enqueue("late"))).isEqualTo(others == 2);
		awaitCalls(others + 1);
	}

	@Test
	void requestThatWaitsForItsKeyBlocksNoSlotAndObeysALaterPause() {
		start(2);
		EnqueueOptions keyed = EnqueueOptions.idempotencyKey(this.queue).queue(this.queue);
		CompletableFuture<UUID> waiting = database.transaction().execute((status) -> {
			database.queue().enqueue("work", "rolled back", keyed);
			status.setRollbackOnly();
			CompletableFuture<UUID> call = inThread(() -> this.node.queue().enqueue("work", "waits", keyed));
			database.awaitLockWaiters(1);
			inThread(() -> List.of(enqueue("a"), enqueue("b"))).join();
			awaitCalls(2);
			inThread(() -> database.jobs().pause(this.queue, AUDIT)).join();
			inThread(() -> {
				database.clock().advance(Duration.ofSeconds(1));
				return null;
			}).join();
			return call;
		});
		assertThat(this.nodes.job(waiting.join()).state()).isEqualTo(JobState.READY);
	}

	@Test
	void lostAnswerCostsNeitherAnAttemptNorALease() {
		start(10);
		this.callers.lose(1);
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> enqueue("a"));
		awaitCalls(1);
		assertThat(this.calls).containsExactly("a 1");
	}

	@Test
	void stopWaitsForARequestUnderWayAndReleasesItsJob() {
		start(10);
		QueueDispatcher dispatcher = Loops.of(this.node).parts().dispatchers().get(this.queue);
		List<CompletableFuture<?>> stops = new CopyOnWriteArrayList<>();
		this.onEnqueue = () -> {
			stops.add(inThread(() -> {
				this.node.stop(Duration.ZERO);
				return null;
			}));
			Polling.await("the stop has begun").until(() -> !dispatcher.isRunning());
		};
		UUID job = enqueue("a");
		stops.get(0).join();
		assertThat(this.nodes.job(job)).extracting("state", "attempt").containsExactly(JobState.READY, 0);
		assertThat(this.calls).isEmpty();
	}

	@Test
	void jobIsClaimedAnewIfItsCallerWasDelayedForMuchOfTheLease() {
		start(10);
		this.onEnqueue = () -> this.nodes.advance(LEASE.dividedBy(2).plusSeconds(1));
		UUID job = enqueue("a");
		awaitCalls(1);
		assertThat(this.told).containsExactly("enqueue", "claim", "claim", "start");
		assertThat(this.nodes.job(job).attempt()).isOne();
	}

	@Test
	void jobThatIsCancelledBeforeItsCallReturnsNeverStarts() {
		start(10);
		this.onEnqueue = () -> this.node.jobs()
			.cancel(database.jdbc()
				.queryForObject("select job_id from workhorse.job_run where queue = ?", UUID.class, this.queue), AUDIT);
		this.nodes.await(enqueue("a"), JobState.CANCELLED);
		assertThat(this.calls).isEmpty();
	}

	@Test
	void callerIsNotToldThatItsJobGotNoThread() {
		this.threads = (task) -> {
			throw new IllegalStateException("No threads are left");
		};
		start(10);
		UUID job = enqueue("a");
		assertThat(wasClaimedOnAcceptance(job)).isTrue();
	}

	@Test
	void workerThatCannotReachTheDatabaseGetsNoJob() {
		start(10);
		this.worker.begin();
		JobPromoter promoter = Loops.of(this.node).loop(JobPromoter.class);
		promoter.wake();
		Polling.await("a failed poll").until(promoter::isFailing);
		assertThat(this.nodes.job(enqueue("a")).state()).isEqualTo(JobState.READY);
	}

	@Test
	void workerWhoseResultsHangGetsNoJob() {
		start(10);
		enqueue("first");
		awaitCalls(1);
		this.worker.beginHanging();
		this.go.countDown();
		Polling.await("its end").until(() -> Internals.of(this.node).workerStatus().inFlight().get(this.queue) == 0);
		Polling.await("a job that stays ready").until(() -> {
			this.nodes.advance(Duration.ofSeconds(1));
			return this.nodes.job(enqueue("a")).state() == JobState.READY;
		});
		assertThat(this.calls).hasSizeLessThanOrEqualTo(2);
	}

	private void start(int slots) {
		this.nodes.freezeClock();
		this.node = this.nodes.start(this.callers,
				(builder) -> builder.workerDataSource(this.worker)
					.lease(LEASE)
					.handlerThreads(this.threads)
					.pollInterval(Duration.ofMinutes(1))
					.workOn(this.queue, slots)
					.listener(new Spy())
					.handler(HandlerDefinition.of("work", Object.class, this::work))
					.handler(HandlerDefinition.of("once", Object.class, this::work).maxAttempts(1))
					.handler(HandlerDefinition.ofBatch("batch", Object.class, 2, (items) -> this.go.await())));
		this.nodes.pollAndClaim();
		// a claim of the start must not find the jobs of the test
		QueueDispatcher dispatcher = Loops.of(this.node).parts().dispatchers().get(this.queue);
		Polling.await("an idle dispatcher")
			.until(() -> dispatcher.overdue().isNegative() && dispatcher.overdue().abs().toDays() < 1);
	}

	private Object work(Object payload, JobContext job) throws InterruptedException {
		this.calls.add(payload + " " + job.attempt());
		this.go.await();
		return null;
	}

	private UUID enqueue(Object payload) {
		return this.node.queue().enqueue("work", payload, this.options);
	}

	/** On a node that sends no notifications. */
	private void enqueueElsewhere(int jobs) {
		for (int i = 0; i < jobs; i++) {
			database.queue().enqueue("work", "urgent", this.options.priority(5));
		}
	}

	private void awaitCalls(int calls) {
		Polling.await(calls + " calls").until(() -> this.calls.size() >= calls);
	}

	private static <T> CompletableFuture<T> inThread(Supplier<T> task) {
		return CompletableFuture.supplyAsync(task, (call) -> new Thread(call).start());
	}

	private static boolean wasClaimedOnAcceptance(UUID job) {
		return database.jdbc().queryForObject("""
				select job_run.state = 'running' and job_run.xmin = job.xmin
				from workhorse.job join workhorse.job_run on job_id = id where id = ?""", Boolean.class, job);
	}

	private static String run(UUID job) {
		return database.jdbc()
			.queryForObject("select to_jsonb(job_run) - 'job_id' from workhorse.job_run where job_id = ?", String.class,
					job);
	}

	private final class Spy implements WorkhorseListener {

		@Override
		public void onEnqueue(EnqueueDecided decided) {
			DirectStartIntegrationTests.this.onEnqueue.run();
			DirectStartIntegrationTests.this.told.add("enqueue");
		}

		@Override
		public void onClaim(String queue, int jobs) {
			DirectStartIntegrationTests.this.told.add("claim");
		}

		@Override
		public void onAttemptStart(AttemptStarted started) {
			DirectStartIntegrationTests.this.told.add("start");
		}

	}

}
