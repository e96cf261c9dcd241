package dev.workhorse.internal.operations.control;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.internal.view.ReachedLimit;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.KeyLimit;
import dev.workhorse.runtime.Loops;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * The rate of a plan also applies under an override whose rate has another period.
 */
@Tag(Kind.EXHAUSTIVE)
class TwoKeyRatesIntegrationTests extends AbstractSteppedWorkersTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final Duration TWO_SECONDS = Duration.ofSeconds(2);

	TwoKeyRatesIntegrationTests() {
		super(database);
	}

	@Test
	void overrideDoesNotRenewAPlanThatIsUsedUp() {
		set(NONE.withRate(3, DAY));
		add(6, "acme");
		Loops worker = worker();
		assertThat(startsEvery(TWO_SECONDS, worker)).containsExactly(3, 0, 0, 0);
		override(NONE.withRate(1, SECOND));
		assertThat(startsEvery(TWO_SECONDS, worker)).containsExactly(0, 0, 0, 0);
		cleanUpAfter(DAY);
		assertThat(startsEvery(TWO_SECONDS, worker)).containsExactly(1, 1, 1, 0);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void bothApplyWhicheverIsLonger(boolean planIsLonger) {
		set((planIsLonger) ? NONE.withRate(3, DAY) : NONE.withRate(2, SECOND));
		override((planIsLonger) ? NONE.withRate(2, SECOND) : NONE.withRate(3, DAY));
		add(9, "acme");
		assertThat(startsEvery(HOUR, worker())).containsExactly(2, 1, 0, 0);
	}

	@Test
	void orderedKeyObeysBoth() {
		set(NONE.withRate(3, DAY));
		override(NONE.withRate(1, SECOND));
		add(9, "acme");
		assertThat(startsEvery(TWO_SECONDS, worker((node) -> node.ordered("default")))).containsExactly(1, 1, 1, 0);
	}

	@Test
	void startsUnderAnOverrideCountForThePlanAfterIt() {
		set(NONE.withRate(3, DAY));
		this.limits.override("default", "acme", NONE.withRate(2, SECOND), database.clock().now().plus(SECOND), ADA);
		add(9, "acme");
		assertThat(startsEvery(HOUR, worker())).containsExactly(2, 1, 0, 0);
	}

	@Test
	void overrideThatHasEndedNoLongerApplies() {
		set(NONE.withRate(2, SECOND));
		this.limits.override("default", "acme", NONE.withRate(1, DAY), database.clock().now().plusSeconds(3), ADA);
		add(9, "acme");
		assertThat(startsEvery(TWO_SECONDS, worker())).containsExactly(1, 0, 2, 2);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 5 })
	void overrideWithTheSamePeriodReplacesTheRateOfThePlan(int starts) {
		set(NONE.withRate(3, DAY));
		override(NONE.withRate(starts, DAY));
		add(9, "acme");
		assertThat(startsEvery(HOUR, worker())).containsExactly(starts, 0, 0, 0);
	}

	@Test
	void holdHasTheRateThatHoldsLongest() {
		set(NONE.withRate(2, DAY));
		override(NONE.withRate(1, SECOND));
		UUID last = add(3, "acme").get(2);
		Loops worker = worker();
		Instant first = database.clock().now();
		claim(worker, "default");
		assertHold(last, 1, first.plus(SECOND));
		assertThat(limitOf(last)).extracting(ReachedLimit::period, ReachedLimit::overriddenBy)
			.containsExactly(SECOND, "ada");
		database.clock().advance(TWO_SECONDS);
		claim(worker, "default");
		assertHold(last, 2, first.plus(DAY));
		database.clock().advance(TWO_SECONDS);
		assertHold(last, 2, first.plus(DAY));
		assertThat(limitOf(last)).isEqualTo(new ReachedLimit(DAY, null, null));
	}

	@Test
	void shorterRateIsUsedAmongManyKeysThatAreAtTheirLimit() {
		set(NONE.withConcurrency(9).withRate(3, DAY));
		override(NONE.withRate(1, SECOND));
		add(9, "acme");
		this.node.queue()
			.enqueueAll(IntStream.range(0, 1_000)
				.mapToObj((n) -> new EnqueueRequest("work", "", NOW.concurrencyKey("key-" + n / 2)))
				.toList());
		Loops worker = worker((node) -> node.limitPerKey("default", 1));
		assertThat(claim(worker, "default")).hasSize(501);
		for (int start = 2; start <= 3; start++) {
			// The node scans all keys once, and then checks only those that it expects.
			IntStream.range(0, 20).forEach((round) -> assertThat(claimByKey(worker)).isEmpty());
			database.clock().advance(TWO_SECONDS);
			assertThat(claimByKey(worker)).isEqualTo(Map.of("acme", 1L));
		}
	}

	private ReachedLimit limitOf(UUID job) {
		return ReachedLimit.of(this.jobs.holds(List.of(job)).get(job).get(0));
	}

	private void assertHold(UUID job, int limit, Instant until) {
		assertThat(this.jobs.holds(List.of(job)).get(job))
			.extracting(JobHold::kind, JobHold::name, JobHold::limit, JobHold::until)
			.containsExactly(tuple("rate-limit-per-key", "own", limit, until));
	}

	/** Count the starts of four rounds, after each of which the log is cleaned up. */
	private List<Integer> startsEvery(Duration interval, Loops worker) {
		return IntStream.range(0, 4).mapToObj((round) -> {
			List<Attempt> started = claim(worker, "default");
			worker.finish(started);
			cleanUpAfter(interval);
			return started.size();
		}).toList();
	}

	private void set(KeyLimit limit) {
		this.limits.set("default", "acme", limit, ADA);
	}

	private void override(KeyLimit limit) {
		this.limits.override("default", "acme", limit, ADA);
	}

}
