package dev.workhorse.internal.operations.control;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.KeyMode;
import dev.workhorse.Throttle;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.view.QueueTuning;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.LiveKey;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what operator actions answer and store when they find little or nothing to
 * change.
 */
@Tag(Kind.EXHAUSTIVE)
class RepeatedControlIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	RepeatedControlIntegrationTests() {
		super(database);
	}

	@Test
	void pauseWithTheSameEndChangesNothing() {
		assertThat(this.jobs.pause("default", START.plus(HOUR), ADA)).isTrue();
		assertThat(this.jobs.pause("default", START.plus(HOUR), new Audit("bob", "again"))).isFalse();
		assertThat(this.jobs.pauses()).extracting(QueuePause::by).containsExactly("ada");
	}

	@Test
	void operatorTakesOverAHandlersPauseWithTheSameEnd() {
		handle("limited", (text, job) -> {
			throw RetryLaterException.pausingQueue("Too many requests", HOUR);
		});
		enqueueAndRun("limited");
		assertThat(this.jobs.pause("default", Objects.requireNonNull(this.jobs.pauses().get(0).until()), ADA)).isTrue();
	}

	@Test
	void pauseThatHasEndedCannotBeResumedAndBlocksNoJob() {
		addNode("node", "work", "alive_until = 'infinity'");
		this.jobs.pause("default", START.plus(HOUR), ADA);
		UUID job = enqueue("work", NOW);
		database.clock().advance(HOUR);
		assertThat(this.jobs.holds(List.of(job)).get(job)).isEmpty();
		assertThat(this.jobs.pauses()).isEmpty();
		assertThat(this.jobs.resume("default")).isFalse();
	}

	@Test
	void onlyChangesOfLimitsAreRecorded() {
		assertThat(this.jobs.resetLimits("default", ADA)).isFalse();
		assertThat(this.jobs.overrideLimits("default", QueueLimits.none().withConcurrency(1), ADA)).isTrue();
		assertThat(this.jobs.overrideLimits("default", QueueLimits.none().withConcurrency(1), ADA)).isFalse();
		assertThat(this.jobs.resetLimits("default", ADA)).isTrue();
		assertThat(this.jobs.overriddenQueues()).isEmpty();
		assertThat(this.jobs.limits("default").changes()).hasSize(2);
	}

	@Test
	void lastTwentyChangesOfLimitsAreKept() {
		IntStream.rangeClosed(1, 21)
			.forEach((slots) -> this.jobs.overrideLimits("default", QueueLimits.none().withConcurrency(slots), ADA));
		assertThat(this.jobs.limits("default").changes()).extracting(QueueTuning.Change::limits)
			.extracting(QueueLimits::concurrency)
			.hasSize(20)
			.startsWith(21)
			.endsWith(2);
	}

	@Test
	void configuredLimitsAreThoseOfTheNewestLiveNodeThatServesTheQueue() {
		String limits = "queue_limits = '{\"default\": {\"concurrency\": %d}}'";
		addNode("older", "work", limits.formatted(1));
		database.clock().advance(Duration.ofSeconds(1));
		addNode("newer", "work", limits.formatted(2));
		database.clock().advance(Duration.ofSeconds(1));
		addNode("dead", "work", limits.formatted(3), "alive_until = started_at");
		addNode("elsewhere", "work", limits.formatted(4), "queues = '{other}'");
		addNode("of version 1", "work");
		assertThat(this.jobs.limits("default").configured()).returns(2, QueueLimits::concurrency);
	}

	@Test
	void expiredKeyIsReleasedOnlyWhileItsJobIsLive() {
		UUID done = run("work", EnqueueOptions.throttle(Throttle.key("done", HOUR)));
		UUID live = enqueue("work", EnqueueOptions.debounce(Debounce.reset("live", HOUR)));
		database.clock().advance(DAY);
		assertThat(this.jobs.releaseKeyOf(done, ADA)).isFalse();
		assertThat(this.jobs.releaseKeyOf(live, ADA)).isTrue();
		assertThat(this.jobs.releaseKeyOf(enqueue("work", NOW), ADA)).isFalse();
	}

	@Test
	void releaseKeepsThePositionOfADebouncedJob() {
		UUID job = enqueue("call", EnqueueOptions.debounce(Debounce.reset("k", HOUR)).concurrencyKey("ada"));
		this.jobs.releaseKeyOf(job, ADA);
		advanceAndRun(DAY);
		Recovery.RETRY.one(this.jobs, job);
		assertThat(database.runAt(job)).isEqualTo(START.plus(HOUR));
	}

	@Test
	void releasedKeyOfALiveJobIsFoundNowhere() {
		UUID job = enqueue("work", EnqueueOptions.idempotencyKey("k"));
		LiveKey key = Objects.requireNonNull(job(job).key());
		this.jobs.releaseKeyOf(job, ADA);
		assertThat(this.jobs.findKeys(key.scope(), "k")).isEmpty();
		assertThat(this.jobs.findKeysByDigest(key.digest())).isEmpty();
		assertThat(this.jobs.explain(key.scope(), "k").holder()).isNull();
	}

	@Test
	void deadLetterStillShowsAReleasedDedupeKeyButNoIdempotencyKey() {
		UUID deduped = invoke("call", InvokeOptions.dedupeKey("k"));
		UUID idempotent = run("call", EnqueueOptions.idempotencyKey("k"));
		assertThat(this.jobs.releaseKeyOf(deduped, ADA)).isTrue();
		assertThat(this.jobs.releaseKeyOf(idempotent, ADA)).isTrue();
		assertThat(job(deduped).key()).isNotNull()
			.extracting(LiveKey::mode, LiveKey::expiresAt)
			.containsExactly("dedupe", START);
		assertThat(job(idempotent).key()).isNull();
	}

	@Test
	void readyJobIsNotRunNow() {
		assertThat(this.jobs.runNow(enqueue("work", NOW), ADA)).isFalse();
	}

	@Test
	void debouncedJobBehindAnotherStillTakesRequestsAfterItWasRunNow() {
		EnqueueOptions options = EnqueueOptions.debounce(Debounce.reset("k", HOUR));
		enqueue("nap", options);
		advanceAndRun(HOUR);
		UUID behind = enqueue("nap", options);
		this.jobs.runNow(behind, ADA);
		assertThat(enqueue("nap", EnqueueOptions.debounce(Debounce.reset("k", HOUR)))).isEqualTo(behind);
		assertThat(this.jobs.explain("default", "k").forecasts().get(KeyMode.DEBOUNCE).sameRequest())
			.isEqualTo(this.node.queue().enqueueWithResult("nap", "again", options).outcome().label())
			.isEqualTo("replaced");
	}

	@Test
	void runNowLeavesAnIdempotencyKeyInForce() {
		UUID job = enqueue("work", EnqueueOptions.idempotencyKey("k").delay(HOUR));
		this.jobs.runNow(job, ADA);
		assertThat(enqueue("work", EnqueueOptions.idempotencyKey("k").delay(HOUR))).isEqualTo(job);
	}

	@Test
	void releaseIsNotRecordedWithoutALingeringHandler() {
		UUID job = enqueueAndRun("work");
		assertThat(this.jobs.releaseLingeringHandlers(job, ADA)).isFalse();
		assertThat(this.jobs.timeline(job)).extracting(TimelineEntry::kind).doesNotContain("handler-released");
	}

	@Test
	void subscriptionEndsOnce() {
		handle(HandlerDefinition.of("mail", String.class, (text, job) -> text).subscribedTo(Subscription.to("moved")));
		this.node.start();
		assertThat(this.jobs.endSubscription("moved", "mail", ADA)).isTrue();
		assertThat(this.jobs.endSubscription("moved", "mail", ADA)).isFalse();
	}

	@Test
	void releasedKeyOfAFinishedJobIsDeleted() {
		UUID done = run("work", EnqueueOptions.idempotencyKey("k"));
		assertThat(this.jobs.releaseKeyOf(done, ADA)).isTrue();
		assertThat(job(done).key()).isNull();
	}

	@Test
	void jobThatIsRunNowReturnsToThatPositionAfterARetry() {
		UUID job = enqueue("call", LATER.concurrencyKey("ada"));
		this.jobs.runNow(job, ADA);
		runDue();
		Recovery.RETRY.one(this.jobs, job);
		assertThat(database.runAt(job)).isEqualTo(START);
	}

}
