package dev.workhorse.states;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whether a job runs before a later one of its ordered key. An operator retries it, if
 * that is possible, while the later one waits.
 */
@Tag(Kind.EXHAUSTIVE)
class OrderByStateIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Scene.START);

	@AutoClose
	private final Scene scene = new Scene(database, (builder) -> builder.ordered("default"));

	@ParameterizedTest
	@EnumSource
	void order(Situation situation) {
		List<String> expected = switch (situation) {
			case READY, PARKED, RUNNING, SLEEPING, AWAITING_RETRY, POSTPONED, POSTPONED_AFTER_A_FAILURE, PROBING,
					FAILED_PROBE, LEASE_LOST, DEAD_LETTER, RETRIED, REDRIVE, FAILURE_JOB, FAILED_FAILURE_JOB,
					OCCURRENCE, FAILED_OCCURRENCE, HELD_OCCURRENCE ->
				List.of("job", "later");
			case SCHEDULED, DEPENDENT -> List.of("later", "job");
			case SUCCEEDED, CANCELLED, CANCELLED_WITH_LOST_LEASE, DISMISSED, ERASED_WHILE_POSTPONED, ERASED_SUCCESS,
					ERASED_LETTER, REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE,
					LETTER_WITH_FAILURE_JOB, SUPERSEDED_OCCURRENCE ->
				List.of("later");
		};
		UUID job = situation.arrange(this.scene);
		database.clock().advance(Duration.ofMillis(1));
		UUID later = this.scene.enqueue(EnqueueOptions.defaults().concurrencyKey(Scene.KEY));
		this.scene.attempt(BulkAction.retry(), job);
		this.scene.calls.clear();
		this.scene.finish();
		Map<UUID, String> names = Map.of(job, "job", later, "later");
		assertThat(this.scene.calls.stream().filter(names::containsKey).map(names::get)).isEqualTo(expected);
	}

	@ParameterizedTest
	@EnumSource(names = { "DEAD_LETTER", "FAILED_OCCURRENCE" })
	void laterJobIsNotClaimedBetweenARetryAndTheNextPoll(Situation situation) {
		UUID job = situation.arrange(this.scene);
		this.scene.pass(Scene.MINUTE);
		UUID later = this.scene.enqueue(EnqueueOptions.defaults().concurrencyKey(Scene.KEY));
		database.transaction().executeWithoutResult((status) -> this.scene.jobs.retry(job, "again", Scene.ADA));
		assertThat(this.scene.loops.claim("default")).doesNotContain(later);
		this.scene.calls.clear();
		this.scene.finish();
		assertThat(this.scene.calls).containsExactly(job, later);
	}

}
