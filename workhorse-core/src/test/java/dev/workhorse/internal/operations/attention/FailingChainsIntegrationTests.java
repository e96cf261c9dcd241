package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.view.ErrorGroup;
import dev.workhorse.operations.Audit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Loops;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Work that keeps failing is reported, although newer jobs replace the failed ones.
 */
@Tag(Kind.EXHAUSTIVE)
class FailingChainsIntegrationTests extends AbstractFleetTests {

	private static final Duration STEP = Duration.ofSeconds(10);

	private static final Duration DAY = Duration.ofDays(1);

	private static final Audit ADA = new Audit("ada", "the provider was down");

	private volatile boolean down = true;

	private final HandlerDefinition sync = handler("sync", (value, job) -> {
		if (this.down) {
			throw new IllegalStateException("The provider is down");
		}
		return value;
	}).retryPolicy(RetryPolicy.fixed(DAY));

	@ParameterizedTest
	@ValueSource(strings = { "whileUnfinished", "latest" })
	void keyFailsFromItsThirdDeadLetterUntilAJobSucceeds(String mode) {
		this.fleet.start(List.of(this.sync.maxAttempts(1)));
		for (int letters = 0; letters < 12; letters++) {
			request(mode, STEP);
			assertThat(kinds()).isEqualTo((letters < 3) ? List.of() : List.of("failing!"));
			this.fleet.pass(STEP);
			assertThat(kinds()).containsExactly("failed!");
		}
		request(mode, DAY);
		this.fleet.jump(Duration.ofHours(2));
		maintain();
		assertThat(summaries()).containsExactly("sync keeps failing");
		assertThat(this.fleet.issues().get(0).details(ErrorGroup.class).map(ErrorGroup::errorMessage))
			.contains("The provider is down");

		this.down = false;
		this.fleet.jump(DAY);
		assertThat(kinds()).isEmpty();
		request(mode, STEP);
		assertThat(kinds()).isEmpty();
	}

	@Test
	void oneDeadLetterIsNoChainHoweverManyAttemptsItHad() {
		this.fleet.start(List.of(this.sync.maxAttempts(4).retryPolicy(RetryPolicy.fixed(STEP))));
		request("whileUnfinished", STEP);
		this.fleet.pass(STEP.multipliedBy(4));
		assertThat(kinds()).containsExactly("failed!");
		request("whileUnfinished", STEP);
		assertThat(kinds()).isEmpty();
		this.fleet.pass(STEP.multipliedBy(3));
		assertThat(kinds()).containsExactly("retrying!");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void dismissalOrRedriveEndsAChain(boolean dismiss) {
		this.fleet.start(List.of(this.sync.maxAttempts(1)));
		this.fleet.pass(STEP.multipliedBy(3),
				() -> this.web.queue().enqueue("sync", "x", EnqueueOptions.whileUnfinished("key")));
		UUID letter = request("whileUnfinished", STEP);
		this.fleet.pass(STEP);
		if (dismiss) {
			this.web.jobs().dismiss(letter, ADA);
			request("whileUnfinished", STEP);
		}
		else {
			this.web.jobs().redrive(letter, "first", ADA);
		}
		this.fleet.pass(STEP);
		request("whileUnfinished", STEP);
		assertThat(kinds()).isEmpty();
	}

	@Test
	void scheduleFailsWithoutRetentionUntilARunSucceeds() {
		startWithoutRetention(this.sync.recurring(Recurrence.every(STEP)));
		this.fleet.pass(STEP.multipliedBy(6), this::maintain);
		maintainLater();
		assertThat(kinds()).containsExactly("recurring!");
		assertThat(this.fleet.issues().get(0).details(ErrorGroup.class).map(ErrorGroup::errorMessage))
			.contains("The provider is down");
		assertThat(this.database.count("job")).isOne();

		this.down = false;
		this.fleet.pass(STEP);
		maintainLater();
		assertThat(kinds()).isEmpty();
		assertThat(this.database.count("job")).isOne();
	}

	@Test
	void failingKeyKeepsNoJobPastItsRetention() {
		startWithoutRetention(this.sync);
		this.fleet.pass(STEP.multipliedBy(4),
				() -> this.web.conductor().invoke("sync", "x", InvokeOptions.latest("key")));
		maintainLater();
		assertThat(this.database.count("job")).isOne();
	}

	@Test
	void scheduleWithoutRetentionFailsFromItsThirdFailureAndWhileItsNextRunWaits() {
		startWithoutRetention(this.sync.recurring(Recurrence.every(STEP)));
		this.fleet.pass(STEP.multipliedBy(2));
		maintainLater();
		assertThat(kinds()).isEmpty();
		this.fleet.pass(STEP);
		maintainLater();
		assertThat(kinds()).containsExactly("recurring!");

		this.web.jobs().pause("default", ADA);
		this.fleet.pass(STEP);
		maintainLater();
		assertThat(kinds()).containsExactly("recurring!", "paused");
		this.fleet.pass(STEP);
		maintainLater();
		assertThat(kinds()).containsExactly("paused");
	}

	@Test
	void deadLetterDoesNotChangeAChainThatIsLongEnoughWithoutIt() {
		this.fleet.start(List.of(this.sync));
		this.web.conductor().invoke("sync", "x", InvokeOptions.latest("key").maxAttempts(1));
		this.fleet.pass(STEP);
		this.fleet.pass(STEP.multipliedBy(4),
				() -> this.web.conductor().invoke("sync", "x", InvokeOptions.latest("key")));
		assertThat(kinds()).containsExactly("failing!");
		assertThat(this.fleet.issues().get(0).details(ErrorGroup.class).map(ErrorGroup::highestAttempt)).contains(4);
	}

	@Test
	void runsThatNeverFailedAreNoChain() {
		this.web.jobs().pause("default", ADA);
		startWithoutRetention(this.sync.recurring(Recurrence.every(STEP)));
		this.fleet.pass(STEP.multipliedBy(4));
		maintainLater();
		assertThat(this.database.count("job")).isOne();
		assertThat(kinds()).containsExactly("paused");
	}

	private UUID request(String mode, Duration delay) {
		return (mode.equals("latest"))
				? this.web.conductor().invoke("sync", "x", InvokeOptions.latest("key").delay(delay))
				: this.web.queue().enqueue("sync", "x", EnqueueOptions.whileUnfinished("key").delay(delay));
	}

	private void startWithoutRetention(HandlerDefinition handler) {
		this.fleet.start(this.database.builder().retention(Duration.ZERO, DAY, DAY).handler(handler));
	}

	private void maintainLater() {
		this.database.clock().advance(Duration.ofSeconds(1));
		maintain();
	}

	private void maintain() {
		Loops.of(this.fleet.nodes().get(0)).step(Maintenance.class);
	}

}
