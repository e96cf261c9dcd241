package dev.workhorse.states;

import java.util.List;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueResult;
import dev.workhorse.KeyMode;
import dev.workhorse.Throttle;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The forecast for a key is what a request then gets. Dependents, occurrences and jobs of
 * the conductor hold no such key.
 */
@Tag(Kind.EXHAUSTIVE)
class ExplainByStateIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Scene.START);

	@AutoClose
	private final Scene scene = new Scene(database, UnaryOperator.identity());

	@ParameterizedTest
	@EnumSource
	void idempotencyKeyWithAnotherPayload(Situation situation) {
		String expected = switch (situation) {
			case ERASED_WHILE_POSTPONED, ERASED_SUCCESS, ERASED_LETTER -> "replayed";
			case DEPENDENT, CANCELLED, REPLACED_LETTER, SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE, OCCURRENCE,
					FAILED_OCCURRENCE, HELD_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				"accepted";
			case READY, PARKED, SCHEDULED, RUNNING, SLEEPING, AWAITING_RETRY, POSTPONED, POSTPONED_AFTER_A_FAILURE,
					PROBING, FAILED_PROBE, LEASE_LOST, SUCCEEDED, CANCELLED_WITH_LOST_LEASE, DEAD_LETTER, DISMISSED,
					RETRIED, REDRIVE, REDRIVEN_LETTER, LETTER_WITH_FAILURE_JOB, FAILURE_JOB, FAILED_FAILURE_JOB ->
				"conflict";
		};
		this.scene.options = EnqueueOptions.idempotencyKey("key");
		situation.arrange(this.scene);
		assertForecastAndAnswer(KeyMode.IDEMPOTENCY, expected);
	}

	@ParameterizedTest
	@EnumSource
	void debounce(Situation situation) {
		String expected = switch (situation) {
			case SCHEDULED -> "replaced";
			case READY, PARKED -> "non-replaceable/window-elapsed-pending";
			// An operator made it run, so the request takes over from it.
			case REDRIVE, REDRIVEN_LETTER -> "accepted";
			case RUNNING, SLEEPING, DEPENDENT, AWAITING_RETRY, POSTPONED, POSTPONED_AFTER_A_FAILURE, PROBING,
					FAILED_PROBE, LEASE_LOST, SUCCEEDED, CANCELLED, CANCELLED_WITH_LOST_LEASE, DEAD_LETTER, DISMISSED,
					ERASED_WHILE_POSTPONED, ERASED_SUCCESS, ERASED_LETTER, RETRIED, REPLACED_LETTER, SUPERSEDED,
					SUPERSEDED_WITH_LOST_LEASE, LETTER_WITH_FAILURE_JOB, FAILURE_JOB, FAILED_FAILURE_JOB, OCCURRENCE,
					FAILED_OCCURRENCE, HELD_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				"accepted";
		};
		this.scene.options = EnqueueOptions.debounce(Debounce.reset("key", Scene.MINUTE).withoutFollowUp());
		situation.arrange(this.scene);
		assertForecastAndAnswer(KeyMode.DEBOUNCE, expected);
	}

	@ParameterizedTest
	@EnumSource
	void debounceWithFollowUp(Situation situation) {
		String expected = switch (situation) {
			case READY, PARKED, SCHEDULED, REDRIVE, REDRIVEN_LETTER -> "replaced";
			case RUNNING, SLEEPING, DEPENDENT, AWAITING_RETRY, POSTPONED, POSTPONED_AFTER_A_FAILURE, PROBING,
					FAILED_PROBE, LEASE_LOST, SUCCEEDED, CANCELLED, CANCELLED_WITH_LOST_LEASE, DEAD_LETTER, DISMISSED,
					ERASED_WHILE_POSTPONED, ERASED_SUCCESS, ERASED_LETTER, RETRIED, REPLACED_LETTER, SUPERSEDED,
					SUPERSEDED_WITH_LOST_LEASE, LETTER_WITH_FAILURE_JOB, FAILURE_JOB, FAILED_FAILURE_JOB, OCCURRENCE,
					FAILED_OCCURRENCE, HELD_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				"accepted";
		};
		this.scene.options = EnqueueOptions.debounce(Debounce.reset("key", Scene.MINUTE));
		situation.arrange(this.scene);
		assertForecastAndAnswer(KeyMode.DEBOUNCE, expected);
	}

	@Test
	void erasedJobAnswersEveryRequestWithinItsThrottleWindow() {
		this.scene.options = EnqueueOptions.throttle(Throttle.key("key", Scene.HOUR));
		Situation.ERASED_SUCCESS.arrange(this.scene);
		assertForecastAndAnswer(KeyMode.THROTTLE, "coalesced");
	}

	@Test
	void erasedJobRefusesAFollowUpWithinItsWindow() {
		this.scene.options = EnqueueOptions.debounce(Debounce.reset("key", Scene.HOUR));
		this.scene.apply(BulkAction.erase(), this.scene.delayed());
		assertForecastAndAnswer(KeyMode.DEBOUNCE, "non-replaceable/not-pending");
	}

	private void assertForecastAndAnswer(KeyMode mode, String expected) {
		String forecast = this.scene.jobs.explain("default", "key").forecasts().get(mode).otherRequest();
		assertThat(List.of(forecast, answer())).as("forecast and answer").containsExactly(expected, expected);
	}

	private String answer() {
		try {
			EnqueueResult result = this.scene.node.queue().enqueueWithResult("mail", "other", this.scene.options);
			return result.outcome().label() + ((result.reason() != null) ? "/" + result.reason().label() : "");
		}
		catch (EnqueueIdempotencyConflictException ex) {
			return "conflict";
		}
	}

}
