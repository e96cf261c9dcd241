package dev.workhorse.autoconfigure.metrics;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Stops work in each known way, and feeds a node's real meters to the shipped alerts.
 * They must turn critical, and stay so until work goes on or an operator pauses it. The
 * clock jumps, and a scrape stands for all minutes of the jump that follows it.
 */
@Tag(Kind.EXHAUSTIVE)
@EnabledIf("dev.workhorse.autoconfigure.metrics.AlertReplay#isAvailable")
class StoppedWorkAlertsIntegrationTests extends AbstractIncidentTests {

	private static final String QUEUE = "default";

	private static final String HANGS = "WorkhorseQueueHangs";

	private static final String FAILS = "WorkhorseWorkFails";

	private static final Audit ADA = new Audit("ada", "on call");

	private static final EnqueueOptions TIMED = in(QUEUE).executionTimeout(Duration.ofMillis(50));

	private final OperatorJobs jobs = Internals.of(this.web).jobs();

	private final AlertReplay replay = new AlertReplay();

	private final PrometheusMeterRegistry counters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

	private final WorkhorseMetrics listener = new WorkhorseMetrics(this.counters);

	private final CompletableFuture<Void> repair = new CompletableFuture<>();

	private final AtomicInteger socketReads = new AtomicInteger();

	private Workhorse scraped = this.web;

	@Override
	void startTheWorker() {
		// Each test starts its own.
	}

	@AfterEach
	void replayTheMeters(@TempDir Path directory) throws IOException, InterruptedException {
		this.repair.complete(null);
		this.replay.verify(directory);
	}

	@Test
	void hangStaysCriticalAfterAnAbortEvenIfALimitLeavesSlotsFree() {
		start((node) -> node.workOn(QUEUE, 2).limitTotal(QUEUE, 1));
		enqueue(1, Provider.WORKS, in(QUEUE));
		workUntil(() -> this.jobs.countLive().isEmpty());
		hangWithABacklog(in(QUEUE));
		watch(6);
		turnsCritical(2, HANGS);

		abort();
		expectCritical(1, HANGS);
		expectCritical(10, HANGS);
		endsWithTheRepair();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void handlerThatIgnoresItsTimeoutIsCriticalUntilItsQueueIsPaused(int slots) {
		start((node) -> node.workOn(QUEUE, slots).limitTotal(QUEUE, 1));
		hangWithABacklog(TIMED);
		workUntil(() -> !this.jobs.lingeringHandlers().isEmpty());
		watch(1);
		turnsCritical(2, HANGS);

		this.jobs.pause(QUEUE, ADA);
		expectCritical(1);
	}

	@Test
	void releasedHandlersAreCriticalOnceTheirNodeReplacesNoMoreThreads() {
		start();
		hangWithABacklog(in(QUEUE));
		IntStream.rangeClosed(1, 3).forEach((reads) -> {
			workUntil(() -> this.socketReads.get() == reads);
			abort();
			this.jobs.lingeringHandlers()
				.forEach((handler) -> this.jobs.releaseLingeringHandlers(handler.jobId(), ADA));
		});
		watch(1);
		turnsCritical(2, HANGS);
		endsWithTheRepair();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void scheduleThatHangsBesideRunningJobsIsCriticalUntilItsHandlerIsReleased(boolean fixedDelay) {
		HandlerDefinition export = HandlerDefinition.of("export", String.class, (value, job) -> {
			this.workers.blockIn(this.repair::join);
			return value;
		}).executionTimeout(Duration.ofDays(1));
		start((node) -> node.workOn(QUEUE, 3).handler(export));
		this.web.queue().enqueue("export", "x");
		Recurrence recurrence = (fixedDelay) ? Recurrence.fixedDelay(MINUTE) : Recurrence.cron("0 11 23 * * *");
		this.web.recurringJobs()
			.put("sync", "send", Provider.HANGS, recurrence.executionTimeout(Duration.ofMillis(50)));
		pass(MINUTE);
		workUntil(() -> this.socketReads.get() == 1 && !this.jobs.lingeringHandlers().isEmpty());
		watch(2);
		watch(1);
		turnsCritical(2, "WorkhorseScheduleHangs");

		this.jobs.releaseLingeringHandlers(this.jobs.lingeringHandlers().get(0).jobId(), ADA);
		expectCritical(1);
	}

	@Test
	void supersededHandlerThatDelaysOnlyItsKeyWakesNobody() {
		start((node) -> node.workOn(QUEUE, 2).limitPerKey(QUEUE, 1));
		InvokeOptions sameKey = InvokeOptions.dedupeKey(KEY).concurrencyKey(KEY);
		this.web.conductor().invoke("send", Provider.HANGS, sameKey);
		workUntil(() -> this.socketReads.get() == 1);
		this.web.conductor().invoke("send", Provider.WORKS, sameKey);
		expectCritical(1);
		expectCritical(10);
		this.replay.expect(1, "warning", "WorkhorseWorkIsSlow");
	}

	@Test
	void handlerThatKeepsRunningIntoItsTimeoutIsCritical() {
		start();
		enqueue(1, Provider.IS_SLOW, TIMED);
		IntStream.rangeClosed(1, 3).forEach((attempt) -> {
			workUntil(() -> this.jobs.retryingByError()
				.items()
				.stream()
				.anyMatch((group) -> group.highestAttempt() >= attempt));
			watch(2);
		});
		turnsCritical(3, FAILS);
	}

	@ParameterizedTest
	@CsvSource({ "FAILS, 10, 2", "ASKS_FOR_A_RETRY, 10, 2", "POSTPONES, 10, 61", "PAUSES_TYPE, 1, 61",
			"PAUSES_KEY, 8, 61" })
	void refusedJobsAreCriticalUntilTheRepair(Provider provider, int count, int minutes) {
		start();
		enqueue(count, provider, in(QUEUE).concurrencyKey(KEY));
		watch(minutes);
		turnsCritical(3, FAILS);
		endsWithTheRepair();
	}

	@Test
	void handlersPauseOfATypeIsCriticalUntilAnOperatorPausesIt() {
		start();
		enqueue(8, Provider.PAUSES_TYPE, in(QUEUE));
		expectCritical(61);
		turnsCritical(3, FAILS);

		this.jobs.partPauses().pause(QueuePart.ofType(QUEUE, "send"), ADA);
		ends();
	}

	@Test
	void handlersPauseOfAQueueIsCriticalUntilTheRepair() {
		start();
		enqueue(2, Provider.PAUSES_QUEUE, in(QUEUE));
		turnsCritical(16, "WorkhorseQueueKeptPaused");
		endsWithTheRepair();
	}

	@Test
	void openBreakerIsCriticalUntilTheRepair() {
		start((node) -> node.workOn(QUEUE, 1).pauseAfterFailures(QUEUE, 2));
		enqueue(3, Provider.FAILS, in(QUEUE));
		workUntil(() -> !this.jobs.pauses().isEmpty());
		turnsCritical(3, FAILS);
		endsWithTheRepair();
	}

	@Test
	void missingWorkerIsCriticalUntilOneStarts() {
		enqueue(1, Provider.WORKS, in(QUEUE));
		watch(1);
		turnsCritical(3, FAILS, "WorkhorseNoWorker");
		start();
		endsWithTheRepair();
	}

	@ParameterizedTest
	@CsvSource({ "print, default", "send, unserved" })
	void missingHandlerIsCriticalUntilItIsDeployed(String type, String queue) {
		start();
		this.web.queue().enqueue(type, Provider.WORKS, in(queue));
		watch(1);
		turnsCritical(3, FAILS);
		start((node) -> node.workOn(queue, 1).handler(handler("print")));
		endsWithTheRepair();
	}

	@ParameterizedTest
	@CsvSource({ "6, 1, 2", "6, 1, 30", "1, 1, 2", "4, 2, 2" })
	void failingSchedulesAreCriticalUnlessMostOfTheirTypeSucceed(int customers, int failing, int minutes) {
		start();
		Recurrence recurrence = Recurrence.every(Duration.ofMinutes(minutes));
		for (int customer = 0; customer < customers; customer++) {
			this.web.recurringJobs()
				.put("sync-" + customer, "send", (customer < failing) ? Provider.REJECTS_LOGIN : Provider.WORKS,
						recurrence);
		}
		IntStream.range(0, 3).forEach((run) -> watch(minutes));
		if (2 * failing < customers) {
			expectCritical(4);
			this.replay.expect(1, "warning", "WorkhorseSomeJobsFail");
		}
		else {
			turnsCritical(3, FAILS);
		}
	}

	@Test
	void scheduleThatDoesNotStartIsCriticalAlthoughTheOthersSucceed() {
		start();
		IntStream.range(0, 3)
			.forEach((customer) -> this.web.recurringJobs()
				.put("sync-" + customer, "send", Provider.WORKS, Recurrence.every(MINUTE)));
		watch(1);
		this.jdbc
			.update("update workhorse.recurring_job set next_at = next_at + interval '1 year' where name = 'sync-0'");
		turnsCritical(3, FAILS);
	}

	@Test
	void scheduleThatADeploymentDropsIsAWarningForAnHour() {
		start((node) -> node.handler(handler("report").recurring(Recurrence.cron("@yearly"))));
		start((node) -> node.handler(handler("report")));
		this.workers.stopOldest();
		watch(5);
		expectCritical(60);
		this.replay.expect(55, "warning", "WorkhorseScheduleStopped");
		watch(1);
		this.replay.expect(1, "warning");
	}

	private void start() {
		start((node) -> node.workOn(QUEUE, 1));
	}

	private void start(UnaryOperator<WorkhorseBuilder> settings) {
		this.scraped = this.workers.start(settings.apply(Workhorse.builder(this.database.dataSource()))
			.listener(this.listener)
			.handler(handler("send")));
	}

	private HandlerDefinition handler(String type) {
		return HandlerDefinition.of(type, Provider.class, (provider, job) -> {
			call((this.repair.isDone()) ? Provider.WORKS : provider);
			return null;
		}).retryPolicy(RetryPolicy.fixed(MINUTE)).maxAttempts(20);
	}

	private void call(Provider provider) throws Exception {
		switch (provider) {
			case HANGS -> this.workers.blockIn(() -> {
				this.socketReads.incrementAndGet();
				// Like a read from a socket, this ignores an interrupt.
				return this.repair.join();
			});
			case IS_SLOW -> this.repair.get();
			case FAILS -> throw new ConnectException("Connection refused");
			case ASKS_FOR_A_RETRY -> throw new RetryLaterException("503", MINUTE);
			case REJECTS_LOGIN -> throw new RetryLaterException("401", Duration.ofDays(1));
			case POSTPONES -> throw RetryLaterException.withoutAttempt("429", MINUTE);
			case PAUSES_QUEUE -> throw RetryLaterException.pausingQueue("503", MINUTE);
			case PAUSES_TYPE -> throw RetryLaterException.pausingType("503", MINUTE);
			case PAUSES_KEY -> throw RetryLaterException.pausingKey("429", MINUTE);
			case WORKS -> {
			}
		}
	}

	private void enqueue(int count, Provider provider, EnqueueOptions options) {
		IntStream.range(0, count).forEach((job) -> this.web.queue().enqueue("send", provider, options));
		finishWhatCanRun();
	}

	private void hangWithABacklog(EnqueueOptions options) {
		enqueue(1, Provider.HANGS, options);
		workUntil(() -> this.socketReads.get() == 1);
		enqueue(1, Provider.HANGS, in(QUEUE));
	}

	private void abort() {
		this.jobs.completeBulk(this.jobs.prepareBulk(BulkAction.abort(), JobSearch.all()).id(), ADA);
	}

	private void workUntil(Callable<Boolean> done) {
		Polling.await("the work").until(() -> {
			finishWhatCanRun();
			return done.call();
		});
	}

	private void watch(int minutes) {
		this.replay.add(gaugesOf(this.scraped) + this.counters.scrape(), minutes);
		pass(Duration.ofMinutes(minutes));
	}

	private void expectCritical(int minutes, String... alerts) {
		watch(minutes);
		this.replay.expect(minutes, "critical", alerts);
	}

	private void turnsCritical(int withinMinutes, String... alerts) {
		watch(withinMinutes + 20);
		this.replay.expect(20, "critical", alerts);
		assertThat(pageIsRed()).as("red on the page").isTrue();
		expectCritical(5, alerts);
	}

	private void endsWithTheRepair() {
		this.repair.complete(null);
		pass(MINUTE.multipliedBy(2));
		workUntil(() -> this.jdbc.queryForList("select from workhorse.job_run").isEmpty());
		ends();
	}

	private void ends() {
		watch(4);
		this.replay.expect(1, "critical");
	}

	enum Provider {

		WORKS, HANGS, IS_SLOW, FAILS, ASKS_FOR_A_RETRY, REJECTS_LOGIN, POSTPONES, PAUSES_QUEUE, PAUSES_TYPE, PAUSES_KEY

	}

}
