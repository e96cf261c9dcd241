package dev.workhorse.internal.operations.control;

import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Throttle;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.MoveOutcome;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The key of a moved job still recognizes its request.
 */
class MovedKeysIntegrationTests extends AbstractSteppedWorkersTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	MovedKeysIntegrationTests() {
		super(database);
	}

	@ParameterizedTest
	@EnumSource
	void repeatFindsTheJobAfterOneAndTwoMoves(Mode mode) {
		UUID job = send(mode, "first");
		for (List<String> queues : List.of(List.of("second"), List.of("second", "third"))) {
			queues.forEach((queue) -> this.jobs.move(job, queue, ADA));
			this.jobs.changePriority(job, 7, ADA);
			assertThat(send(mode, "first")).isEqualTo((mode == Mode.THROTTLE_SLOT) ? null : job);
			assertThat(database.count("job")).isOne();
			// A replacement brings its own queue and priority.
			assertThat(job(job)).returns((mode.replaces) ? "first" : queues.get(queues.size() - 1), JobDetails::queue)
				.returns((mode.replaces) ? 0 : 7, JobDetails::priority);
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "DEBOUNCE", "DEBOUNCE_PRESERVE", "DEDUPE", "LATEST", "DEBOUNCE_SLOT" })
	void replacedJobRunsInTheQueueOfItsRequest(Mode mode) {
		UUID job = send(mode, "default");
		this.jobs.move(job, "other", ADA);
		send(mode, "default");
		database.clock().advance(DAY);
		Loops worker = worker();
		assertThat(claim(worker, "other")).isEmpty();
		assertThat(ids(claim(worker, "default"))).containsExactly(job);
	}

	// Each mode has its own rules for a recovered job, and a move must change none.
	@ParameterizedTest
	@Tag(Kind.EXHAUSTIVE)
	@MethodSource("modesAndRecoveries")
	void repeatAfterARecoveryEndsAsItDoesWithoutAMove(Mode mode, Recovery recovery) {
		List<Integer> unmoved = repeatAfter(recovery, mode, "default", List.of());
		assertThat(repeatAfter(recovery, mode, "first", List.of("second", "third"))).isEqualTo(unmoved);
	}

	static Stream<Arguments> modesAndRecoveries() {
		return Stream.of(Mode.values())
			.flatMap((mode) -> Stream.of(Recovery.values()).map((recovery) -> Arguments.of(mode, recovery)));
	}

	/** Return which job answers the repeat, and how many jobs it leaves unfinished. */
	private List<Integer> repeatAfter(Recovery recovery, Mode mode, String queue, List<String> moves) {
		UUID job = send(mode, queue);
		moves.forEach((target) -> assertThat(this.jobs.move(job, target, ADA)).isEqualTo(MoveOutcome.MOVED));
		this.jobs.runNow(job, ADA);
		runDue();
		assertThat(state(job)).isEqualTo(JobState.FAILED);
		List<UUID> answers = Arrays.asList(job, recovery.one(this.jobs, job), null);
		List<Integer> result = List.of(answers.indexOf(send(mode, queue)), (int) database.count("job_run"));
		this.jobs.completeBulk(this.jobs.prepareBulk(BulkAction.cancel(), JobSearch.all()).id(), ADA);
		return result;
	}

	@ParameterizedTest
	@EnumSource(names = { "IDEMPOTENCY", "WHILE_UNFINISHED", "THROTTLE" })
	void repeatAfterAChangedDefaultMatchesTheRequestedAndThePresentQueue(Mode mode) {
		UUID job = send(mode, "first");
		List.of("second", "third").forEach((queue) -> this.jobs.move(job, queue, ADA));
		Workhorse changed = start((node) -> node.maxAttempts(7));
		assertThat(List.of("first", "third")).map((queue) -> mode.send(changed, "first", queue)).containsOnly(job);
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> mode.send(changed, "first", "second"))
			.withMessageContaining("queue");
	}

	@Test
	void requestWithoutAQueueIsRepeatedAfterAChangedDefault() {
		EnqueueOptions key = EnqueueOptions.idempotencyKey("k");
		UUID job = enqueue("work", key);
		this.jobs.move(job, "other", ADA);
		assertThat(start((node) -> node.maxAttempts(7)).queue().enqueue("work", "work", key)).isEqualTo(job);
	}

	@Test
	void dedupeKeyKeepsItsIdentity() {
		InvokeOptions.Schedulable key = InvokeOptions.dedupeKey("order-1");
		UUID job = invoke("work", key.queue("first"));
		List.of("second", "third").forEach((queue) -> this.jobs.move(job, queue, ADA));
		assertThat(this.jobs.stream(JobSearch.all().matching("order-1"))).extracting(SearchHit::id)
			.containsExactly(job);
		UUID ofAnotherKey = invoke("work", key.queue("third"));
		this.node.conductor().cancel("work", key.queue("first"), ADA);
		assertThat(List.of(job, ofAnotherKey)).map(this::state).containsExactly(JobState.CANCELLED, JobState.READY);
	}

	@Test
	void latestRequestWaitsInItsOwnQueueForTheMovedJobThatRuns() {
		InvokeOptions key = InvokeOptions.latest("order-1");
		this.jobs.move(invoke("work", key), "other", ADA);
		Loops worker = worker();
		List<Attempt> running = claim(worker, "other");
		UUID next = invoke("work", key);
		assertThat(claim(worker, "default")).isEmpty();
		worker.finish(running);
		worker.poll();
		assertThat(ids(claim(worker, "default"))).containsExactly(next);
	}

	@ParameterizedTest
	@ValueSource(strings = { "waits", "has ended", "is removed" })
	void erasureByADedupeKeyReachesTheMovedJobAndItsChildren(String parentState) {
		UUID parent = this.node.conductor()
			.invoke((parentState.equals("waits")) ? "parent" : "family", "nap",
					InvokeOptions.dedupeKey("order-1").queue("first"));
		handle("family", (type, job) -> job.invokeChild("child", type, type,
				ChildOptions.defaults().delay(DAY.multipliedBy(99))));
		List.of("second", "third").forEach((queue) -> this.jobs.move(parent, queue, ADA));
		runDue();
		UUID child = child(parent);
		if (parentState.equals("is removed")) {
			this.jobs.runNow(child, ADA);
			runDue();
			cleanUpAfter(DAY.multipliedBy(60));
			assertThat(this.jobs.find(parent)).isEmpty();
		}
		this.jobs.erase(JobSearch.all().matching("order-1"), ADA);
		assertThat(database.payload(child)).isEqualTo("null");
		assertThat(database.count("job where payload <> 'null'")).isZero();
	}

	@Test
	void erasureRemovesTheConcurrencyKeyFromTheStartsInAnEarlierQueue() {
		Loops worker = worker((node) -> node.limitRatePerKey("default", 5, DAY));
		UUID job = enqueue("call", TWICE.concurrencyKey("acme"));
		worker.finish(claim(worker, "default"));
		this.jobs.move(job, "other", ADA);
		assertThat(database.count("start_log")).isOne();
		this.jobs.erase(JobSearch.all().withConcurrencyKey("acme"), ADA);
		assertThat(database.count("start_log")).isZero();
	}

	private UUID send(Mode mode, String queue) {
		return mode.send(this.node, queue, queue);
	}

	/**
	 * The ways to give a request a key.
	 */
	enum Mode {

		IDEMPOTENCY(false), WHILE_UNFINISHED(false), THROTTLE(false), DEBOUNCE(true), DEBOUNCE_PRESERVE(true),
		DEDUPE(true), LATEST(true), THROTTLE_SLOT(false), DEBOUNCE_SLOT(true);

		private final boolean replaces;

		Mode(boolean replaces) {
			this.replaces = replaces;
		}

		UUID send(Workhorse node, String key, String queue) {
			Function<EnqueueOptions, UUID> enqueue = (options) -> node.queue().enqueue("call", "", options);
			Function<InvokeOptions, UUID> invoke = (options) -> node.conductor().invoke("call", "", options);
			return switch (this) {
				case IDEMPOTENCY -> enqueue.apply(EnqueueOptions.idempotencyKey(key).queue(queue));
				case WHILE_UNFINISHED -> enqueue.apply(EnqueueOptions.whileUnfinished(key).queue(queue));
				case THROTTLE -> enqueue.apply(EnqueueOptions.throttle(Throttle.key(key, HOUR)).queue(queue));
				case DEBOUNCE -> enqueue.apply(EnqueueOptions.debounce(Debounce.reset(key, HOUR)).queue(queue));
				case DEBOUNCE_PRESERVE ->
					enqueue.apply(EnqueueOptions.debounce(Debounce.preserve(key, HOUR)).queue(queue));
				case DEDUPE -> invoke.apply(InvokeOptions.dedupeKey(key).queue(queue));
				case LATEST -> invoke.apply(InvokeOptions.latest(key).queue(queue));
				case THROTTLE_SLOT -> invoke.apply(InvokeOptions.throttle(HOUR, key).queue(queue));
				case DEBOUNCE_SLOT -> invoke.apply(InvokeOptions.debounce(HOUR, key).queue(queue));
			};
		}

	}

}
