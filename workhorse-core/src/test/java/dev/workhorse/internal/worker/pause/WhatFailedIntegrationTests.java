package dev.workhorse.internal.worker.pause;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Programs in which some calls succeed while others fail. They need opposite things from
 * the breaker, so a change of its rule must serve them all.
 * {@link BadJobsIntegrationTests} has more kinds of bad jobs.
 */
@Tag(Kind.EXHAUSTIVE)
class WhatFailedIntegrationTests {

	private static final String QUEUE = "default";

	private static final int THRESHOLD = 5;

	private static final Duration NAP = Duration.ofSeconds(2);

	private static final Duration DAY = Duration.ofDays(1);

	private static final Audit ADA = new Audit("ada", "the provider is down");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2030-01-01T00:00:00Z"));

	private final Nodes nodes = new Nodes(database);

	private final List<Workhorse> running = new ArrayList<>();

	private final List<HandlerDefinition> handlers = new ArrayList<>(
			List.of(Nodes.handling("good", Integer.class, (payload, job) -> payload)));

	private Setup setup = Setup.ONE_NODE;

	private boolean strict;

	private boolean down = true;

	@AfterEach
	void empty() {
		this.nodes.close();
		Stream
			.of("recurring_job", "job_failure", "failure_handler", "job_wait", "checkpoint", "job_run", "job_outcome",
					"job_event", "job", "queue_control", "part_pause")
			.forEach((table) -> database.jdbc().execute("delete from workhorse." + table));
	}

	@ParameterizedTest
	@EnumSource
	void workflowsThatCallTheProviderAfterASleepSurviveAnOutageUnderAStrictBreaker(Setup setup) {
		this.strict = true;
		this.setup = setup;
		handle((payload, job) -> {
			job.checkpoint("prepare", Integer.class, () -> payload);
			job.sleep("nap", NAP);
			return callProvider();
		});
		pass(60, () -> enqueue("work", 1, 3));
		assertThat(ended("work", "failed")).isZero();
		recover();
		assertThat(ended("work", "succeeded")).isEqualTo(60);
	}

	@Test
	void workflowsThatCallTheProviderAfterAChildSurviveAnOutageUnderAStrictBreaker() {
		this.strict = true;
		handle((payload, job) -> {
			job.checkpoint("prepare", Integer.class, () -> payload);
			job.invokeChild("child", "good", payload, ChildOptions.defaults().queue("other"));
			job.awaitAll(List.of("child"), Integer.class);
			return callProvider();
		});
		pass(20, () -> enqueue("work", 1, 3));
		assertThat(ended("work", "failed")).isZero();
		recover();
		assertThat(ended("work", "succeeded")).isEqualTo(20);
	}

	@ParameterizedTest
	@CsvSource({ "0, false", "1, false", "0, true", "1, true" })
	void workflowWhoseFailingStepSucceedsAgainClosesTheBreaker(int earlierSleeps, boolean strict) {
		this.strict = strict;
		handle((payload, job) -> {
			job.checkpoint("prepare", Integer.class, () -> payload);
			IntStream.range(0, earlierSleeps).forEach((i) -> job.sleep("nap", NAP));
			job.effect("send", Integer.class, this::callProvider);
			job.sleep("rest", DAY);
			return payload;
		});
		enqueue("work", 20, 3);
		pass(6);
		recover();
		assertThat(database.count("job_outcome")).isZero();
	}

	@ParameterizedTest
	@EnumSource
	void healthyScheduleSendsNoJobsToTheirEndUnderAStrictBreaker(Setup setup) {
		this.setup = setup;
		this.strict = true;
		handle((payload, job) -> callProvider());
		outageBesideASchedule();
		assertThat(ended("work", "failed")).isEqualTo((setup == Setup.TWO_NODES) ? 2 * THRESHOLD - 1 : THRESHOLD);
		assertThat(ended("good", "succeeded")).isGreaterThanOrEqualTo(10);
		recover();
		assertThat(ended("work", "failed") + ended("work", "succeeded")).isEqualTo(100);
	}

	@Test
	void healthyScheduleSendsNoBatchesToTheirEndUnderAStrictBreaker() {
		this.strict = true;
		this.handlers.add(HandlerDefinition.ofBatch("work", Integer.class, 2, (items) -> {
			if (this.down) {
				items.forEach((item) -> item.fail(new IOException()));
			}
		}));
		outageBesideASchedule();
		recover();
		assertThat(ended("work", "succeeded")).isEqualTo(100 - 2 * THRESHOLD);
	}

	// Until a provider returns, this looks just like the outage beside a schedule.
	@Test
	void jobsOfABrokenTypeGetOutOfTheWayByDefault() {
		handle((payload, job) -> callProvider());
		enqueue("work", 20, 1);
		pass(30, () -> enqueue("good", 1, 1));
		assertThat(ended("work", "failed")).isEqualTo(20);
		assertThat(ended("good", "succeeded")).isEqualTo(30);
		assertThat(database.jobs().pauses()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void goodJobAmidAThousandBadOnesRuns(boolean strict) {
		this.strict = strict;
		handle((payload, job) -> callProvider());
		enqueue("work", 500, 3);
		enqueue("good", 1, 3);
		enqueue("work", 500, 3);
		pass(8);
		assertThat(ended("good", "succeeded")).isOne();
	}

	// Until the good workflows wake, this looks just like an outage after a sleep.
	@Test
	void newWorkflowsKeepTheQueueRunningByDefaultWhileOthersFailAfterTheirSleep() {
		handle((payload, job) -> {
			job.checkpoint("prepare", Integer.class, () -> payload);
			job.sleep("nap", (payload == 0) ? NAP : DAY);
			return callProvider();
		});
		pass(20, () -> enqueue("work", 5, 1));
		assertThat(database.count("checkpoint")).isEqualTo(100);
		assertThat(database.jobs().pauses()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void workflowsOfAGoodTenantBeginWhileOthersFailAfterTheirSleep(boolean strict) {
		this.strict = strict;
		handle((payload, job) -> {
			job.checkpoint("prepare", Integer.class, () -> payload);
			job.sleep("nap", (payload < 0) ? DAY : NAP);
			return callProvider();
		});
		enqueue("work", 20, 3);
		pass(3);
		for (int i = 0; i < 5; i++) {
			database.queue().enqueue("work", -1, EnqueueOptions.defaults().concurrencyKey("good"));
		}
		pass(5 * 7);
		assertThat(database.count("checkpoint")).isEqualTo(25);
	}

	@Test
	void failedJobProbesAsPlannedAlthoughNewerJobsAreReady() {
		this.strict = true;
		handle((payload, job) -> callProvider());
		enqueue("work", THRESHOLD + 1, 1);
		pass(3);
		this.down = false;
		enqueue("good", 10, 1);
		// the newest job, and then the next in line
		this.running.get(0).runNext();
		this.running.get(0).runNext();
		assertThat(ended("work", "succeeded")).isOne();
	}

	@Test
	void strictBreakerOpensAlthoughOtherJobsSucceedBetweenTheFailures() {
		this.strict = true;
		handle((payload, job) -> callProvider());
		pass(3 * THRESHOLD, () -> List.of("work", "good").forEach((type) -> enqueue(type, 1, 1)));
		assertThat(ended("work", "failed")).isEqualTo(THRESHOLD);
	}

	@Test
	void strictBreakerIgnoresWorkflowsThatEndWithoutAnotherCall() {
		this.strict = true;
		handle((payload, job) -> {
			job.effect("send", Integer.class, this::callProvider);
			job.sleep("nap", NAP);
			return payload;
		});
		this.down = false;
		pass(1, () -> enqueue("work", 1, 1));
		this.down = true;
		enqueue("work", 20, 1);
		pass(8);
		assertThat(ended("work", "succeeded")).isOne();
		assertThat(ended("work", "failed")).isEqualTo(THRESHOLD);
	}

	@Test
	void strictBreakerThatFailureHandlersOpenedClosesWhenTheySucceed() {
		this.strict = true;
		handle((payload, job) -> {
			throw new PermanentFailureException("no such address");
		});
		this.handlers.add(Nodes.handling("work", Integer.class, (payload, job) -> callProvider()).asFailureHandler());
		pass(1, () -> enqueue("work", 2 * THRESHOLD, 1));
		recover();
	}

	@Test
	void strictBreakerThatTwoTypesOpenedClosesWhenTheOnlyFailedJobOfOneSucceeds() {
		handle((payload, job) -> callProvider());
		openWithAnotherType();
		recover();
		assertThat(ended("work", "succeeded")).isOne();
	}

	@Test
	void strictBreakerThatTwoTypesOpenedProbesAgainAtOnceAfterAPermanentFailure() {
		handle((payload, job) -> {
			if (this.down) {
				return callProvider();
			}
			throw new PermanentFailureException("no such address");
		});
		openWithAnotherType();
		this.down = false;
		// The failed job's retry is now due, and first in line.
		database.clock().advance(Duration.ofMinutes(1));
		enqueue("rare", 1, 1);
		pass(1);
		assertThat(ended("work", "failed")).isOne();
		assertThat(ended("rare", "succeeded")).isOne();
		assertThat(database.jobs().pauses()).isEmpty();
	}

	@Test
	void strictBreakerLetsAnySuccessCountOnceItsOnlyFailedJobHasFailedPermanently() {
		this.strict = true;
		handle((payload, job) -> {
			if (this.down) {
				return callProvider();
			}
			throw new PermanentFailureException("no such address");
		});
		enqueue("work", THRESHOLD - 1, 1);
		pass(1);
		enqueue("work", 1, 3);
		pass(1);
		this.down = false;
		pass(6);
		enqueue("good", 1, 1);
		recover();
	}

	@ParameterizedTest
	@ValueSource(strings = { "type", "key", "both" })
	void strictBreakerClosesOnceAnOperatorHasPausedWhatFailed(String part) {
		openByJobsOfAcme();
		database.jobs().partPauses().pause(switch (part) {
			case "type" -> QueuePart.ofType(QUEUE, "work");
			case "key" -> QueuePart.ofKey(QUEUE, "acme");
			default -> QueuePart.ofTypeAndKey(QUEUE, "work", "acme");
		}, ADA);
		pass(4, () -> enqueue("good", 1, 1));
		assertThat(database.jobs().pauses()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "source = 'handler'", "queue = 'other'", "type = 'other'", "concurrency_key = 'bob'" })
	void strictBreakerStaysOpenBesideAnyOtherPause(String difference) {
		openByJobsOfAcme();
		database.jobs().partPauses().pause(QueuePart.ofType(QUEUE, "work"), ADA);
		database.jdbc().update("update workhorse.part_pause set " + difference);
		pass(4, () -> enqueue("good", 1, 1));
		assertThat(ended("good", "succeeded")).isPositive();
		assertThat(database.jobs().pauses()).hasSize(1);
	}

	private void openByJobsOfAcme() {
		this.strict = true;
		handle((payload, job) -> callProvider());
		IntStream.range(0, THRESHOLD)
			.forEach((i) -> database.queue().enqueue("work", i, EnqueueOptions.defaults().concurrencyKey("acme")));
		pass(1);
		assertThat(database.jobs().pauses()).hasSize(1);
	}

	/**
	 * Open a strict breaker by one job that can run again, and by dead letters of a type
	 * that has no further job.
	 */
	private void openWithAnotherType() {
		this.strict = true;
		this.handlers.add(Nodes.handling("rare", Integer.class, (payload, job) -> callProvider()));
		enqueue("rare", THRESHOLD - 1, 1);
		enqueue("work", 1, 3);
		pass(1);
	}

	private void outageBesideASchedule() {
		start();
		this.running.get(0).recurringJobs().put("tick", "good", 0, Recurrence.every(Duration.ofSeconds(5)));
		enqueue("work", 100, 1);
		pass(60, () -> Loops.of(this.running.get(0)).fireSchedules());
	}

	private int callProvider() throws IOException {
		if (this.down) {
			throw new IOException("503");
		}
		return 200;
	}

	private void recover() {
		assertThat(database.jobs().pauses()).hasSize(1);
		this.down = false;
		database.clock().advance(Duration.ofMinutes(1));
		pass(4);
		assertThat(database.jobs().pauses()).isEmpty();
	}

	private void handle(Nodes.TypedHandler<Integer> handler) {
		this.handlers
			.add(Nodes.handling("work", Integer.class, handler).retryPolicy(RetryPolicy.fixed(NAP.multipliedBy(2))));
	}

	private void enqueue(String type, int jobs, int attempts) {
		EnqueueOptions options = EnqueueOptions.defaults().maxAttempts(attempts);
		database.queue()
			.enqueueAll(IntStream.range(0, jobs)
				.mapToObj((i) -> new EnqueueRequest(type, i,
						(this.setup == Setup.ORDERED) ? options.concurrencyKey(database.unique("key")) : options))
				.toList());
	}

	private void start() {
		while (this.running.size() < ((this.setup == Setup.TWO_NODES) ? 2 : 1)) {
			this.running.add(this.nodes.start((node) -> {
				this.handlers.forEach(node::handler);
				if (this.setup == Setup.ORDERED) {
					node.ordered(QUEUE);
				}
				if (this.strict) {
					node.strictBreaker(QUEUE);
				}
				return node.manual().pauseAfterFailures(QUEUE, THRESHOLD);
			}));
		}
	}

	private void pass(int seconds) {
		pass(seconds, () -> {
		});
	}

	private void pass(int seconds, Runnable eachSecond) {
		for (int second = 0; second < seconds; second++) {
			if (this.setup == Setup.RESTARTS && second % 10 == 1) {
				this.nodes.close();
				this.running.clear();
			}
			start();
			eachSecond.run();
			while (this.running.get(0).runNext().isPresent()) {
				Collections.rotate(this.running, 1);
			}
			database.clock().advance(Duration.ofSeconds(1));
		}
	}

	private int ended(String type, String state) {
		return database.jdbc().queryForObject("""
				select count(*) from workhorse.job join workhorse.job_outcome on job_id = id
				where job.type = ? and state = ?""", Integer.class, type, state);
	}

	enum Setup {

		ONE_NODE, TWO_NODES, RESTARTS, ORDERED

	}

}
