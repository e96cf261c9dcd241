package dev.workhorse.states;

import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.operations.Issue;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The issues of a store in which a job and its relatives have been left alone for eleven
 * seconds.
 */
@Tag(Kind.EXHAUSTIVE)
class IssuesByStateIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Scene.START);

	@AutoClose
	private final Scene scene = new Scene(database, UnaryOperator.identity());

	@ParameterizedTest
	@EnumSource
	void issues(Situation situation) {
		List<String> expected = switch (situation) {
			case READY, LEASE_LOST, RETRIED, REDRIVE, REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED,
					SUPERSEDED_WITH_LOST_LEASE, OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				List.of("late");
			case AWAITING_RETRY, POSTPONED, POSTPONED_AFTER_A_FAILURE -> List.of("retrying");
			case PARKED, PROBING, FAILED_PROBE -> List.of("paused");
			case DEAD_LETTER, FAILED_OCCURRENCE -> List.of("failed");
			case LETTER_WITH_FAILURE_JOB, FAILURE_JOB -> List.of("failed", "late");
			case FAILED_FAILURE_JOB -> List.of("failed", "failed");
			case SCHEDULED, RUNNING, SLEEPING, DEPENDENT, SUCCEEDED, CANCELLED, CANCELLED_WITH_LOST_LEASE, DISMISSED,
					ERASED_WHILE_POSTPONED, ERASED_SUCCESS, ERASED_LETTER, HELD_OCCURRENCE ->
				List.of();
		};
		situation.arrange(this.scene);
		this.scene.pass(Duration.ofSeconds(11));
		assertThat(this.scene.jobs.issues().items()).extracting(Issue::kind).isEqualTo(expected);
	}

}
