package dev.workhorse;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import dev.workhorse.operations.KeyExplanation;
import dev.workhorse.testsupport.Race;
import dev.workhorse.testsupport.Race.Outcomes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

/**
 * The nine combinations of the mode a key is held in and the mode it is asked for in,
 * live and expired; and that an explanation of the key foretells exactly that.
 */
class KeyModesIntegrationTests {

	private static final Duration WINDOW = Duration.ofSeconds(60);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final String key = database.unique("mode-key");

	private final Queue queue = database.queue();

	@ParameterizedTest(name = "held as {0} ({1}), asked as {2}: {3}")
	@CsvSource(textBlock = """
			IDEMPOTENCY, live,    IDEMPOTENCY, replayed
			IDEMPOTENCY, live,    THROTTLE,    conflict
			IDEMPOTENCY, live,    DEBOUNCE,    conflict
			THROTTLE,    live,    IDEMPOTENCY, conflict
			THROTTLE,    live,    THROTTLE,    coalesced
			THROTTLE,    live,    DEBOUNCE,    conflict
			DEBOUNCE,    live,    IDEMPOTENCY, conflict
			DEBOUNCE,    live,    THROTTLE,    conflict
			DEBOUNCE,    live,    DEBOUNCE,    replaced
			IDEMPOTENCY, expired, IDEMPOTENCY, accepted
			IDEMPOTENCY, expired, THROTTLE,    accepted
			IDEMPOTENCY, expired, DEBOUNCE,    accepted
			THROTTLE,    expired, IDEMPOTENCY, accepted
			THROTTLE,    expired, THROTTLE,    accepted
			THROTTLE,    expired, DEBOUNCE,    accepted
			DEBOUNCE,    expired, IDEMPOTENCY, accepted
			DEBOUNCE,    expired, THROTTLE,    accepted
			DEBOUNCE,    expired, DEBOUNCE,    replaced
			""")
	void modesOfTheKeyOwnerAndTheRequestDecide(KeyMode holding, String age, KeyMode requested, String expected) {
		UUID holder = this.queue.enqueue("type", "payload", options(holding));
		if (age.equals("expired")) {
			database.clock().advance(WINDOW);
		}
		KeyExplanation explanation = database.jobs().explain("default", this.key);
		assertThat(explanation.forecasts().get(requested).sameRequest()).isEqualTo(expected);
		if (expected.equals("conflict")) {
			assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
				.isThrownBy(() -> this.queue.enqueueWithResult("type", "payload", options(requested)))
				.satisfies((ex) -> {
					assertThat(ex.fields()).containsExactly("mode");
					assertThat(ex.existingJobId()).isEqualTo(holder);
				});
			return;
		}
		EnqueueResult result = this.queue.enqueueWithResult("type", "payload", options(requested));
		String answer = result.outcome().label() + ((result.reason() != null) ? "/" + result.reason().label() : "");
		assertThat(answer).isEqualTo(expected);
		assertThat(result.jobId().equals(holder)).isEqualTo(!expected.equals("accepted"));
	}

	@ParameterizedTest
	@EnumSource(names = { "IDEMPOTENCY", "THROTTLE" })
	void debounceWithoutFollowUpIsDroppedForAnotherMode(KeyMode holding) {
		UUID holder = this.queue.enqueue("type", "payload", options(holding));
		EnqueueOptions dropping = EnqueueOptions.debounce(Debounce.reset(this.key, WINDOW).withoutFollowUp());
		assertThat(this.queue.enqueueWithResult("type", "payload", dropping)).isEqualTo(
				new EnqueueResult(holder, EnqueueOutcome.NON_REPLACEABLE, NonReplaceableReason.INCOMPATIBLE_KEY_MODE));
		assertThat(this.queue.enqueue("other-type", "payload", dropping)).isEqualTo(holder);
		database.clock().advance(WINDOW);
		assertThat(this.queue.enqueueWithResult("type", "payload", dropping).isAccepted()).isTrue();
	}

	@Test
	void keyWhoseWindowMovesDuringTheWaitStaysWithItsOwner() {
		UUID holder = this.queue.enqueue("type", "payload", options(KeyMode.DEBOUNCE));
		database.clock().advance(WINDOW.minusSeconds(1));
		CountDownLatch replaced = new CountDownLatch(1);
		List<EnqueueRequest> batch = List.of(new EnqueueRequest("type", "payload", options(KeyMode.IDEMPOTENCY)));
		Outcomes<Object> outcomes = Race.of(2).run((thread) -> {
			if (thread == 1) {
				replaced.await(1, TimeUnit.MINUTES);
				database.clock().advance(Duration.ofSeconds(2));
				return this.queue.enqueueAll(batch);
			}
			return database.transaction().execute((status) -> {
				UUID job = this.queue.enqueue("type", "payload", options(KeyMode.DEBOUNCE));
				replaced.countDown();
				database.awaitLockWaiters(1);
				return job;
			});
		});
		assertThat(outcomes.failures()).singleElement()
			.asInstanceOf(type(EnqueueIdempotencyConflictException.class))
			.returns(holder, EnqueueIdempotencyConflictException::existingJobId);
	}

	private EnqueueOptions options(KeyMode mode) {
		return switch (mode) {
			case IDEMPOTENCY -> EnqueueOptions.idempotency(Idempotency.key(this.key).ttl(WINDOW));
			case THROTTLE -> EnqueueOptions.throttle(Throttle.key(this.key, WINDOW));
			case DEBOUNCE -> EnqueueOptions.debounce(Debounce.reset(this.key, WINDOW));
		};
	}

}
