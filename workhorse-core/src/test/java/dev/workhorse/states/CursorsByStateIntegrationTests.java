package dev.workhorse.states;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.worker.scan.OldSnapshot;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Under an old snapshot, a job whose time has come is claimed without a sweep, even if
 * the cursors have passed that time.
 */
@Tag(Kind.EXHAUSTIVE)
class CursorsByStateIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Scene.START);

	@AutoClose
	private final Scene scene = new Scene(database, UnaryOperator.identity());

	@ParameterizedTest
	@EnumSource
	void claimedAfterTwoHours(Situation situation) {
		boolean expected = switch (situation) {
			case READY, PARKED, SCHEDULED, RUNNING, SLEEPING, AWAITING_RETRY, POSTPONED, POSTPONED_AFTER_A_FAILURE,
					LEASE_LOST, RETRIED, REDRIVE, FAILURE_JOB, OCCURRENCE ->
				true;
			case DEPENDENT, PROBING, FAILED_PROBE, SUCCEEDED, CANCELLED, CANCELLED_WITH_LOST_LEASE, DEAD_LETTER,
					DISMISSED, ERASED_WHILE_POSTPONED, ERASED_SUCCESS, ERASED_LETTER, REDRIVEN_LETTER, REPLACED_LETTER,
					SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE, LETTER_WITH_FAILURE_JOB, FAILED_FAILURE_JOB,
					FAILED_OCCURRENCE, HELD_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				false;
		};
		UUID job = situation.arrange(this.scene);
		database.clock().advance(Scene.HOUR.multipliedBy(2));
		List<UUID> claimed = new ArrayList<>(claimUnderAnOldSnapshot());
		this.scene.loops.poll();
		claimed.addAll(claimUnderAnOldSnapshot());
		assertThat(claimed.contains(job)).isEqualTo(expected);
	}

	private List<UUID> claimUnderAnOldSnapshot() {
		OldSnapshot snapshot = this.scene.loops.parts().snapshot();
		snapshot.updateDeadIndexEntries(Integer.MAX_VALUE);
		snapshot.updateDatabaseTime(database.clock().now());
		return this.scene.loops.claim("default", 10);
	}

}
