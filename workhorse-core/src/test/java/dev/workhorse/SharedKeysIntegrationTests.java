package dev.workhorse;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.conductor.InvokeResult;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.MoveOutcome;
import dev.workhorse.runtime.Workhorse;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * A key that is held for another customer or job type is a conflict, in every mode.
 */
class SharedKeysIntegrationTests {

	private static final Duration WINDOW = Duration.ofMinutes(1);

	private static final Audit ADA = new Audit("ada", "test");

	private static final Edit ACME = new Edit("acme");

	private static final Edit GLOBEX = new Edit("globex");

	private static final Edit NOBODY = new Edit(null);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2026-06-01T12:00:00Z"));

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private String key = database.unique("key");

	private String tenantOfThread;

	private Workhorse node;

	@BeforeEach
	void start() {
		this.node = this.nodes
			.start((builder) -> builder.manual().concurrencyKeys((name, payload) -> this.tenantOfThread));
	}

	@ParameterizedTest
	@EnumSource
	void keyOfAnotherCustomerIsAConflictUntilTheKeyNamesTheCustomer(Use use) {
		UUID job = send(use, ACME);
		assertConflict(() -> send(use, GLOBEX), "concurrencyKey", job);
		assertThat(database.payload(job)).contains("acme");
		this.key = "globex/" + this.key;
		assertThat(send(use, GLOBEX)).isNotNull().isNotEqualTo(job);
	}

	@ParameterizedTest
	@EnumSource
	void conflictOfTheResolversKeyLeavesTheTransactionUsable(Use use) {
		this.tenantOfThread = "acme";
		UUID job = send(use, NOBODY);
		this.tenantOfThread = "globex";
		UUID other = database.transaction().execute((status) -> {
			assertConflict(() -> send(use, NOBODY), "concurrencyKey", job);
			assertConflict(() -> sendAll(use, NOBODY, NOBODY), "concurrencyKey", job);
			return this.node.queue().enqueue("other", 1);
		});
		assertThat(database.payload(other)).isEqualTo("1");
	}

	@ParameterizedTest
	@EnumSource(names = { "IDEMPOTENCY", "THROTTLE", "WITHOUT_FOLLOW_UP", "DEDUPE" })
	void keyOfAnErasedJobDropsHerRepeatButIsAConflictForAnotherCustomer(Use use) {
		UUID job = sendAndErase(use);
		assertConflict(() -> send(use, GLOBEX), "concurrencyKey", job);
		assertThat(send(use, ACME)).isEqualTo(job);
		assertThat(database.payload(job)).isEqualTo("null");
	}

	@ParameterizedTest
	@EnumSource(names = { "WHILE_UNFINISHED", "DEBOUNCE", "LATEST", "THROTTLE_SLOT", "DEBOUNCE_SLOT" })
	void anotherCustomerGetsAJobUnderTheKeyOfAnErasedOneThatOnlyDropsRedeliveries(Use use) {
		UUID erased = sendAndErase(use);
		UUID job = send(use, GLOBEX);
		assertThat(job).isNotNull().isNotEqualTo(erased);
		assertThat(database.payload(job)).contains("globex");
	}

	private UUID sendAndErase(Use use) {
		UUID job = send(use, ACME);
		this.node.jobs().erase(JobSearch.all().among(List.of(job)), ADA);
		return job;
	}

	@ParameterizedTest
	@EnumSource
	void jobWithoutAConcurrencyKeyDiffersFromNone(Use use) {
		UUID job = send(use, NOBODY);
		for (String tenant : Arrays.asList("acme", null)) {
			this.tenantOfThread = tenant;
			assertThat(send(use, NOBODY)).isEqualTo((use != Use.THROTTLE_SLOT) ? job : null);
		}
	}

	@ParameterizedTest
	@EnumSource
	void twoCustomersInOneBatchConflictAndStoreNothing(Use use) {
		long jobs = database.count("job");
		assertThat(conflictOf(() -> sendAll(use, ACME, ACME, GLOBEX)).index()).isEqualTo(2);
		assertThat(database.count("job")).isEqualTo(jobs);
	}

	@ParameterizedTest
	@EnumSource(names = { "DEBOUNCE", "WITHOUT_FOLLOW_UP", "DEDUPE", "LATEST", "THROTTLE_SLOT", "DEBOUNCE_SLOT" })
	void batchNamesTheRequestThatConflictsWithTheStoredJob(Use use) {
		send(use, ACME);
		assertThat(conflictOf(() -> sendAll(use, GLOBEX, NOBODY)).index()).isZero();
		assertThat(conflictOf(() -> sendAll(use, NOBODY, NOBODY, GLOBEX)).index()).isEqualTo(2);
	}

	@ParameterizedTest
	@EnumSource(names = { "DEBOUNCE", "WITHOUT_FOLLOW_UP", "DEDUPE", "LATEST", "DEBOUNCE_SLOT" })
	void optionReplacesTheStoredConcurrencyKey(Use use) {
		UUID job = send(use, ACME);
		assertThat(send(use, List.of(GLOBEX), List.of("first"))).containsOnly(job);
		assertThat(concurrencyKeyOf(job)).isEqualTo("first");
		assertThat(send(use, List.of(ACME, GLOBEX), List.of("second", "third"))).containsOnly(job);
		assertThat(concurrencyKeyOf(job)).isEqualTo("third");
	}

	@ParameterizedTest
	@EnumSource(names = { "DEBOUNCE", "DEDUPE", "LATEST" })
	void startedJobIsNeitherFollowedNorSupersededByAnotherCustomer(Use use) {
		for (StoredState state : List.of(StoredState.RUNNING, StoredState.WAITING, StoredState.IN_RETRY_BACKOFF)) {
			this.key = database.unique("key");
			UUID job = send(use, ACME);
			database.clock().advance(WINDOW);
			state.bringAbout(database.jdbc(), job);
			Object before = database.snapshot(job);
			assertConflict(() -> send(use, GLOBEX), "concurrencyKey", job);
			assertThat(database.snapshot(job)).isEqualTo(before);
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "DEBOUNCE", "LATEST" })
	void jobBehindARunningOneKeepsItsCustomer(Use use) {
		StoredState.RUNNING.bringAbout(database.jdbc(), send(use, ACME));
		UUID behind = send(use, ACME);
		assertConflict(() -> send(use, GLOBEX), "concurrencyKey", behind);
	}

	@ParameterizedTest
	@EnumSource(names = { "WHILE_UNFINISHED", "DEBOUNCE", "LATEST", "THROTTLE_SLOT", "DEBOUNCE_SLOT" })
	void anotherCustomerTakesTheKeyOfADeadLetterButDoesNotReplaceIt(Use use) {
		this.tenantOfThread = "acme";
		UUID letter = send(use, NOBODY);
		StoredState.FAILED.bringAbout(database.jdbc(), letter);
		this.tenantOfThread = "globex";
		assertThat(send(use, NOBODY)).isNotNull().isNotEqualTo(letter);
		assertThat(database.jdbc().queryForObject("select workhorse.successor(?)", UUID.class, letter)).isNull();
	}

	@ParameterizedTest
	@EnumSource(names = { "DEBOUNCE", "LATEST" })
	void deadLetterWhoseKeyAnotherCustomerTookIsRetriedOnlyByItself(Use use) {
		UUID letter = send(use, ACME);
		StoredState.FAILED.bringAbout(database.jdbc(), letter);
		UUID other = send(use, GLOBEX);
		assertThat(database.jdbc().queryForObject("select workhorse.recovery_obstacle(?, true)", String.class, letter))
			.isEqualTo("possibly-outdated");
		this.node.jobs().retry(letter, this.key, ADA);
		assertThat(this.nodes.job(letter).state()).isNotEqualTo(JobState.FAILED);
		assertThat(send(use, GLOBEX)).isEqualTo(other);
		assertThat(database.payload(letter)).contains("acme");
	}

	@Test
	void bulkRetryRunsNoOldContentAfterTheKeyHasReturnedFromAnotherCustomer() {
		InvokeOptions latest = InvokeOptions.latest("1");
		UUID letter = this.node.conductor().invoke(this.key, ACME, latest);
		StoredState.FAILED.bringAbout(database.jdbc(), letter);
		for (Edit later : List.of(GLOBEX, ACME)) {
			StoredState.SUCCEEDED.bringAbout(database.jdbc(), this.node.conductor().invoke(this.key, later, latest));
		}
		Internals.of(this.node).jobs().retryAll(DeadLetterFilter.all().ofType(this.key), this.key, ADA, false);
		assertThat(this.nodes.job(letter).state()).isEqualTo(JobState.FAILED);
	}

	@ParameterizedTest
	@EnumSource(names = { "DEDUPE", "LATEST" })
	void anotherCustomerNeitherFindsNorCancelsAJobByItsKey(Use use) {
		Conductor conductor = this.node.conductor();
		for (Edit edit : List.of(NOBODY, ACME)) {
			this.key = database.unique("key");
			InvokeOptions options = (InvokeOptions) options(use);
			this.tenantOfThread = "acme";
			UUID job = send(use, edit);
			sendAll(use, edit, edit);
			Object before = database.snapshot(job);
			this.tenantOfThread = "globex";
			assertConflict(() -> conductor.cancel("edit", options, ADA), "concurrencyKey", job);
			UUID other = database.transaction().execute((status) -> {
				assertConflict(() -> conductor.findUnfinished("edit", options), "concurrencyKey", job);
				assertConflict(() -> conductor.cancel("edit", options, ADA), "concurrencyKey", job);
				return this.node.queue().enqueue("other", 1);
			});
			assertThat(database.payload(other)).isEqualTo("1");
			assertThat(database.snapshot(job)).isEqualTo(before);
			assertThat(conductor.findUnfinished("edit", options.concurrencyKey("acme"))).contains(job);
			this.tenantOfThread = null;
			assertThat(conductor.findUnfinished("edit", options)).contains(job);
			this.tenantOfThread = "acme";
			assertThat(conductor.cancel("edit", options, ADA)).isEqualTo(CancelOutcome.CANCELLED);
			this.tenantOfThread = "globex";
			assertThat(conductor.cancel("edit", options, ADA)).isEqualTo(CancelOutcome.NOT_FOUND);
		}
	}

	@Test
	void redriveAndStartedJobAreNotCancelledByAnotherCustomer() {
		InvokeOptions latest = InvokeOptions.latest(this.key);
		this.tenantOfThread = "acme";
		UUID letter = send(Use.LATEST, NOBODY);
		StoredState.FAILED.bringAbout(database.jdbc(), letter);
		this.node.jobs().redrive(letter, this.key, ADA);
		UUID redrive = this.node.conductor().findUnfinished("edit", latest).orElseThrow();
		StoredState.RUNNING.bringAbout(database.jdbc(), redrive);
		this.tenantOfThread = null;
		assertThat(send(Use.LATEST, NOBODY)).isNotEqualTo(redrive);
		this.tenantOfThread = "globex";
		assertConflict(() -> this.node.conductor().cancel("edit", latest, ADA), "concurrencyKey", redrive);
	}

	@Test
	void customerCancelsItsJobWhoseConcurrencyKeyCameFromThePayloadOrAnOption() {
		InvokeOptions latest = InvokeOptions.latest(this.key);
		this.tenantOfThread = "acme";
		send(Use.LATEST, new Edit("shipment-7"));
		assertThat(this.node.conductor().cancel("edit", latest, ADA)).isEqualTo(CancelOutcome.CANCELLED);
		send(Use.LATEST, NOBODY);
		send(Use.LATEST, List.of(NOBODY), List.of("shared"));
		assertThat(this.node.conductor().cancel("edit", latest, ADA)).isEqualTo(CancelOutcome.CANCELLED);
	}

	@Test
	void resolverThatNeedsAPayloadDoesNotStopACancel() {
		Conductor conductor = this.nodes
			.start((builder) -> builder.manual().concurrencyKeys((name, payload) -> payload.toString()))
			.conductor();
		InvokeOptions latest = InvokeOptions.latest(this.key);
		assertThat(concurrencyKeyOf(conductor.invoke("edit", "acme", latest))).isEqualTo("acme");
		assertThat(conductor.cancel("edit", latest, ADA)).isEqualTo(CancelOutcome.CANCELLED);
	}

	@Test
	void finishedJobHoldsItsDedupeKeyForItsCustomerUntilRetentionEnds() {
		UUID job = send(Use.DEDUPE, ACME);
		StoredState.SUCCEEDED.bringAbout(database.jdbc(), job);
		assertConflict(() -> send(Use.DEDUPE, GLOBEX), "concurrencyKey", job);
		assertThat(database.payload(job)).contains("acme");
		database.clock().advance(Duration.ofDays(2));
		assertThat(send(Use.DEDUPE, GLOBEX)).isNotEqualTo(job);
	}

	@ParameterizedTest
	@EnumSource(names = { "WHILE_UNFINISHED", "DEBOUNCE", "WITHOUT_FOLLOW_UP", "DEDUPE", "LATEST" })
	void movedOrRetriedJobKeepsItsCustomer(Use use) {
		UUID job = send(use, ACME);
		assertThat(this.node.jobs().move(job, "other", ADA)).isEqualTo(MoveOutcome.MOVED);
		assertConflict(() -> send(use, GLOBEX), "concurrencyKey", job);
		StoredState.FAILED.bringAbout(database.jdbc(), job);
		this.node.jobs().retry(job, this.key, ADA);
		assertConflict(() -> send(use, GLOBEX), "concurrencyKey", job);
	}

	@Test
	void eventOfAnotherCustomerIsAConflictBeforeAndAfterItsDispatch() {
		UUID event = emit(ACME);
		assertConflict(() -> emit(GLOBEX), "concurrencyKey", event);
		Nodes.runDue(this.node);
		assertThat(database.count("event where dispatched_at is not null and id = '" + event + "'")).isOne();
		UUID repeat = database.transaction().execute((status) -> {
			assertConflict(() -> emit(GLOBEX), "concurrencyKey", event);
			return emit(ACME);
		});
		assertThat(repeat).isEqualTo(event).isEqualTo(emit(NOBODY));
		database.clock().advance(Duration.ofDays(3));
		assertThat(emit(GLOBEX)).isNotEqualTo(event);
	}

	@Test
	void eventOfAnEarlierReleaseIsComparedUntilItsDispatchAndAnswersItsRepeats() {
		UUID event = emit(ACME);
		database.jdbc().update("update workhorse.event set concurrency_key_hash = null where id = ?", event);
		assertConflict(() -> emit(GLOBEX), "concurrencyKey", event);
		Nodes.runDue(this.node);
		assertThat(emit(ACME)).isEqualTo(event);
		this.key = "globex/" + this.key;
		assertThat(emit(GLOBEX)).isNotEqualTo(event);
	}

	@Test
	void jobTypesShareADebounceKeyOnlyInANamedScope() {
		Queue queue = this.node.queue();
		EnqueueOptions plain = EnqueueOptions.debounce(Debounce.reset(this.key, WINDOW));
		List<EnqueueRequest> both = List.of(new EnqueueRequest("edit", ACME, plain),
				new EnqueueRequest("mail", 1, plain));
		assertThat(conflictOf(() -> queue.enqueueAll(both)).index()).isOne();
		UUID job = queue.enqueue("edit", ACME, plain);
		assertConflict(() -> queue.enqueue("mail", 1, plain), "type", job);
		EnqueueOptions scoped = EnqueueOptions.debounce(Debounce.reset(this.key, WINDOW).scope("switch"));
		assertThat(queue.enqueue("enable", 1, scoped)).isEqualTo(queue.enqueue("disable", 1, scoped)).isNotEqualTo(job);
	}

	@Test
	void plainDebounceOfAnAnnotatedPayloadRunsItsLastRequest() {
		EnqueueOptions plain = EnqueueOptions.debounce(Debounce.reset(this.key, WINDOW));
		UUID job = this.node.queue().enqueue(new Index(1), plain);
		database.clock().advance(WINDOW.multipliedBy(2));
		assertThat(this.node.queue().enqueue(new Index(2), plain)).isEqualTo(job);
		assertThat(database.payload(job)).contains("2");
		StoredState.RUNNING.bringAbout(database.jdbc(), job);
		assertThat(this.nodes.job(this.node.queue().enqueue(new Index(3), plain)).state()).isEqualTo(JobState.WAITING);
	}

	private static void assertConflict(ThrowingCallable call, String field, UUID holder) {
		EnqueueIdempotencyConflictException conflict = conflictOf(call);
		assertThat(conflict.fields()).contains(field);
		assertThat(conflict.existingJobId()).isEqualTo(holder);
		assertThat(conflict.advice()).isNotNull();
		assertThat(conflict.getMessage()).doesNotContain("acme", "globex");
	}

	private static EnqueueIdempotencyConflictException conflictOf(ThrowingCallable call) {
		EnqueueIdempotencyConflictException conflict = catchThrowableOfType(EnqueueIdempotencyConflictException.class,
				call);
		assertThat(conflict).as("conflict").isNotNull();
		return conflict;
	}

	private static String concurrencyKeyOf(UUID job) {
		return database.jdbc()
			.queryForObject("select concurrency_key from workhorse.job where id = ?", String.class, job);
	}

	private UUID emit(Edit edit) {
		return this.node.conductor().emit("edited", edit, EmitOptions.dedupeKey(this.key));
	}

	private UUID send(Use use, Edit edit) {
		return send(use, List.of(edit), List.of()).get(0);
	}

	private void sendAll(Use use, Edit... edits) {
		send(use, List.of(edits), List.of());
	}

	/** Send one request as a single call, and several as a batch. */
	private List<UUID> send(Use use, List<Edit> edits, List<String> groups) {
		List<JobOptions<?>> options = IntStream.range(0, edits.size())
			.<JobOptions<?>>mapToObj(
					(i) -> (groups.isEmpty()) ? options(use) : options(use).concurrencyKey(groups.get(i)))
			.toList();
		IntStream all = IntStream.range(0, edits.size());
		if (options.get(0) instanceof EnqueueOptions first) {
			return (edits.size() > 1)
					? this.node.queue()
						.enqueueAll(all
							.mapToObj((i) -> new EnqueueRequest("edit", edits.get(i), (EnqueueOptions) options.get(i)))
							.toList())
						.stream()
						.map(EnqueueResult::jobId)
						.toList()
					: List.of(this.node.queue().enqueue("edit", edits.get(0), first));
		}
		return (edits.size() > 1) ? this.node.conductor()
			.invokeAll(all.mapToObj((i) -> new InvokeRequest("edit", edits.get(i), (InvokeOptions) options.get(i)))
				.toList())
			.stream()
			.map(InvokeResult::jobId)
			.toList()
				: Collections
					.singletonList(this.node.conductor().invoke("edit", edits.get(0), (InvokeOptions) options.get(0)));
	}

	private JobOptions<?> options(Use use) {
		return switch (use) {
			case IDEMPOTENCY -> EnqueueOptions.idempotencyKey(this.key);
			case WHILE_UNFINISHED -> EnqueueOptions.whileUnfinished(this.key);
			case THROTTLE -> EnqueueOptions.throttle(Throttle.key(this.key, WINDOW));
			case DEBOUNCE -> EnqueueOptions.debounce(Debounce.reset(this.key, WINDOW));
			case WITHOUT_FOLLOW_UP -> EnqueueOptions.debounce(Debounce.reset(this.key, WINDOW).withoutFollowUp());
			case DEDUPE -> InvokeOptions.dedupeKey(this.key);
			case LATEST -> InvokeOptions.latest(this.key);
			case THROTTLE_SLOT -> InvokeOptions.throttle(WINDOW, this.key);
			case DEBOUNCE_SLOT -> InvokeOptions.debounce(WINDOW, this.key);
		};
	}

	enum Use {

		IDEMPOTENCY, WHILE_UNFINISHED, THROTTLE, DEBOUNCE, WITHOUT_FOLLOW_UP, DEDUPE, LATEST, THROTTLE_SLOT,
		DEBOUNCE_SLOT

	}

	record Edit(@ConcurrencyKey String customer) {

	}

	@JobType("index")
	record Index(@JobKey int version) {

	}

}
