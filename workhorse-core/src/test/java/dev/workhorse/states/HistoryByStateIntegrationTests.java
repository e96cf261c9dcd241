package dev.workhorse.states;

import java.util.List;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The timeline of a job since its acceptance.
 */
@Tag(Kind.EXHAUSTIVE)
class HistoryByStateIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Scene.START);

	@AutoClose
	private final Scene scene = new Scene(database, UnaryOperator.identity());

	@ParameterizedTest
	@EnumSource
	void timeline(Situation situation) {
		List<String> expected = switch (situation) {
			case READY, PARKED, SCHEDULED, DEPENDENT, REDRIVE, FAILURE_JOB, OCCURRENCE -> List.of();
			case RUNNING, PROBING -> List.of("running");
			case SLEEPING -> List.of("sleeping");
			case AWAITING_RETRY -> List.of("attempt-failed", "attempt-failed", "attempt-failed");
			case POSTPONED, FAILED_PROBE -> List.of("postponed");
			case POSTPONED_AFTER_A_FAILURE -> List.of("attempt-failed", "postponed");
			case LEASE_LOST -> List.of("lease-expired");
			case SUCCEEDED -> List.of("succeeded");
			case CANCELLED -> List.of("cancelled");
			case CANCELLED_WITH_LOST_LEASE -> List.of("cancel-requested", "lease-expired", "cancelled");
			case DEAD_LETTER, REPLACED_LETTER, LETTER_WITH_FAILURE_JOB, FAILED_FAILURE_JOB, FAILED_OCCURRENCE ->
				List.of("attempt-failed", "failed");
			case DISMISSED -> List.of("attempt-failed", "failed", "dismissed");
			case ERASED_WHILE_POSTPONED -> List.of("postponed", "cancelled", "erased");
			case ERASED_SUCCESS -> List.of("succeeded", "erased");
			case ERASED_LETTER -> List.of("attempt-failed", "failed", "erased");
			case RETRIED -> List.of("postponed", "attempt-failed", "retried");
			case REDRIVEN_LETTER -> List.of("attempt-failed", "failed", "redriven");
			case SUPERSEDED, SUPERSEDED_OCCURRENCE -> List.of("postponed", "superseded", "failed");
			case SUPERSEDED_WITH_LOST_LEASE -> List.of("lease-expired", "superseded", "failed");
			case HELD_OCCURRENCE -> List.of("attempt-failed", "retried");
		};
		List<String> kinds = this.scene.jobs.timeline(situation.arrange(this.scene))
			.stream()
			.map(TimelineEntry::kind)
			.toList();
		assertThat(kinds).startsWith("accepted");
		assertThat(kinds.subList(1, kinds.size())).isEqualTo(expected);
	}

}
