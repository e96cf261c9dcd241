package dev.workhorse.internal.operations.start;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueResult;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.start.StartResult.Outcome;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for requests that come again after an operator has copied their job. A negative
 * amount fails.
 */
class CopiedKeysIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final Audit ADA = new Audit("ada", "by hand");

	private static final EnqueueOptions WEBHOOK = EnqueueOptions.defaults().maxAttempts(3);

	private final String key = database.unique("invoice");

	private final Workhorse node = database.builder()
		.manual()
		.handler(HandlerDefinition.of(Capture.class, (capture, job) -> book(capture.amount())))
		.handler(HandlerDefinition.of(Sync.class, (sync, job) -> book(sync.amount())))
		.build();

	@BeforeEach
	void start() {
		this.node.start();
	}

	@AfterEach
	void stop() {
		this.node.stop(Duration.ZERO);
	}

	@ParameterizedTest
	@ValueSource(ints = { -1, 1 })
	void copyOfADeadLetterReplaysTheOriginalRequestAndItsOwnButNoOther(int amount) {
		UUID copy = copy(run(capture(-1)), amount, null);
		assertReplay(capture(-1), WEBHOOK, copy);
		assertReplay(capture(amount), WEBHOOK, copy);
		assertConflict(capture(7));
	}

	@Test
	void copyOfAFailedCopyReplaysTheFirstRequest() {
		UUID first = copy(run(capture(-1)), -2, null);
		this.node.run(first);
		assertReplay(capture(-1), WEBHOOK, copy(first, 1, null));
	}

	@Test
	void copyOfAFailedRedriveReplaysTheFirstRequest() {
		UUID letter = run(capture(-1));
		UUID redrive = database.jobs().redrive(letter, this.key, ADA).jobId();
		this.node.run(redrive);
		assertReplay(capture(-1), WEBHOOK, copy(redrive, 1, letter));
	}

	@Test
	void copyThatTakesTheKeyOfASuccessReplaysItsRequest() {
		UUID original = run(capture(1));
		assertReplay(capture(1), WEBHOOK, copy(original, 2, original));
	}

	@Test
	void copyOfACancelledJobReplaysItsDelayedRequest() {
		EnqueueOptions delayed = EnqueueOptions.defaults().delay(Duration.ofDays(1));
		UUID original = this.node.queue().enqueue(capture(1), delayed);
		database.jobs().cancel(original, ADA);
		assertReplay(capture(1), delayed, copy(original, 1, null));
	}

	@ParameterizedTest
	@ValueSource(ints = { -1, 1 })
	void correctedOrUneditedCopyReplaysWhileItIsUnfinished(int amount) {
		Sync sync = new Sync(this.key, amount);
		assertReplay(sync, WEBHOOK, copy(run(sync), 1, null));
	}

	@Test
	void editedCopyOfASuccessDoesNotSwallowTheNextRequestOfAFreeKey() {
		copy(run(new Sync(this.key, 1)), 2, null);
		assertConflict(new Sync(this.key, 1));
	}

	private static int book(int amount) {
		if (amount < 0) {
			throw new PermanentFailureException("The amount is negative");
		}
		return amount;
	}

	private Capture capture(int amount) {
		return new Capture(this.key, amount);
	}

	private UUID run(Object payload) {
		UUID job = this.node.queue().enqueue(payload, WEBHOOK);
		assertThat(this.node.run(job)).isPresent();
		return job;
	}

	private UUID copy(UUID original, int amount, UUID releaseKeyOf) {
		String type = database.jobs().find(original).orElseThrow().type();
		String payload = CoreDatabase.CODEC.write(capture(amount));
		StartResult result = Internals.of(this.node)
			.jobStarts()
			.start(new StartRequest(database.unique("copy"), type, payload, original, false, releaseKeyOf, ADA));
		assertThat(result.outcome()).isEqualTo(Outcome.CREATED);
		return result.jobId();
	}

	private void assertReplay(Object payload, EnqueueOptions options, UUID job) {
		assertThat(this.node.queue().enqueueWithResult(payload, options))
			.isEqualTo(new EnqueueResult(job, EnqueueOutcome.REPLAYED, null));
	}

	private void assertConflict(Object payload) {
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> this.node.queue().enqueue(payload, WEBHOOK));
	}

	@JobType("capture")
	record Capture(@JobKey String invoice, int amount) {
	}

	@JobType(value = "sync", keyWhileUnfinished = true)
	record Sync(@JobKey String invoice, int amount) {
	}

}
