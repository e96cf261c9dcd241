package dev.workhorse.states;

import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.operations.JobHold;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the reason for a wait that a diagnosis gives in each state.
 */
@Tag(Kind.EXHAUSTIVE)
class DiagnosisByStateIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Scene.START);

	@AutoClose
	private final Scene scene = new Scene(database, UnaryOperator.identity());

	@ParameterizedTest
	@EnumSource
	void holds(Situation situation) {
		List<String> expected = switch (situation) {
			case SLEEPING -> List.of("sleep");
			case DEPENDENT -> List.of("prerequisites");
			case AWAITING_RETRY -> List.of("retry");
			case POSTPONED -> List.of("postponed");
			case POSTPONED_AFTER_A_FAILURE -> List.of("retry", "postponed");
			case FAILED_PROBE -> List.of("paused");
			case PARKED -> List.of("paused-part");
			case HELD_OCCURRENCE -> List.of("schedule");
			case READY, SCHEDULED, RUNNING, PROBING, LEASE_LOST, SUCCEEDED, CANCELLED, CANCELLED_WITH_LOST_LEASE,
					DEAD_LETTER, DISMISSED, ERASED_WHILE_POSTPONED, ERASED_SUCCESS, ERASED_LETTER, RETRIED, REDRIVE,
					REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE, LETTER_WITH_FAILURE_JOB,
					FAILURE_JOB, FAILED_FAILURE_JOB, OCCURRENCE, FAILED_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				List.of();
		};
		UUID job = situation.arrange(this.scene);
		assertThat(this.scene.jobs.diagnose(job).orElseThrow().holds()).extracting(JobHold::kind).isEqualTo(expected);
	}

}
