package dev.workhorse.states;

import java.time.Duration;
import java.util.UUID;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.operations.spans.SpanText;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Where a job has spent its time, a minute after it reached its situation.
 */
@Tag(Kind.EXHAUSTIVE)
class SpansByStateIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Scene.START);

	@AutoClose
	private final Scene scene = new Scene(database, UnaryOperator.identity());

	@ParameterizedTest
	@EnumSource
	void spans(Situation situation) {
		String expected = switch (situation) {
			case READY, PARKED, REDRIVE, FAILURE_JOB, OCCURRENCE -> "queued 1m…";
			case SCHEDULED -> "scheduled 1m…";
			case DEPENDENT -> "prerequisites 1m…";
			case RUNNING -> "running 1 1m…";
			case PROBING -> "queued 1s, running 1 1m…";
			case SLEEPING -> "running 1 suspended, sleep nap 1m…";
			case AWAITING_RETRY ->
				"running 1 failed, backoff 1h, running 2 failed, backoff 1h, running 3 failed, backoff 1m…";
			case POSTPONED -> "postponements 2h, running 1 postponed, postponed 1m…";
			case POSTPONED_AFTER_A_FAILURE ->
				"running 1 failed, backoff 1h, postponements 2h, running 2 postponed, postponed 1m…";
			case FAILED_PROBE -> "queued 1s, running 1 postponed, queued 1m…";
			case LEASE_LOST -> "running 1 lost 10m1s, queued 1m…";
			case SUCCEEDED, ERASED_SUCCESS -> "running 1 succeeded";
			case CANCELLED -> "queued 0.001s";
			case CANCELLED_WITH_LOST_LEASE -> "running 1 lost 10m1.001s";
			case SUPERSEDED_WITH_LOST_LEASE -> "running 1 lost 10m1s";
			case DEAD_LETTER, DISMISSED, ERASED_LETTER, REDRIVEN_LETTER, REPLACED_LETTER, LETTER_WITH_FAILURE_JOB,
					FAILED_FAILURE_JOB, FAILED_OCCURRENCE ->
				"running 1 failed";
			case ERASED_WHILE_POSTPONED -> "postponements 2h, running 1 postponed, postponed 0.001s";
			case RETRIED -> "running 1 postponed, postponed 1h, running 1 failed, dead-letter 0.001s, queued 1m…";
			case SUPERSEDED -> "running 1 postponed";
			case SUPERSEDED_OCCURRENCE -> "running 1 postponed, postponed 20m";
			case HELD_OCCURRENCE -> "running 1 failed, dead-letter 20m0.001s, queued 1m…";
		};
		UUID job = situation.arrange(this.scene);
		database.clock().advance(Duration.ofMinutes(1));
		assertThat(SpanText.of(this.scene.jobs, job)).isEqualTo(expected);
	}

}
