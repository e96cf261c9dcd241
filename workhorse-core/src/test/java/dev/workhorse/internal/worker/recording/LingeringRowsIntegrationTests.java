package dev.workhorse.internal.worker.recording;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Call;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How lingering handlers are stored, and which jobs they block.
 */
class LingeringRowsIntegrationTests extends AbstractStatementTests {

	private static final String KEY = "key_hash = sha256('key')";

	@Test
	void handlerIsNotedOnlyIfItsRunIsLeasedAndFree() {
		Lease locked = running();
		Lease free = running();
		Call call = statement("worker/recording/note-lingering").with(locked, free, takenOver())
			.with("causes", List.of("stopped", "stopped", "stopped"));
		assertThat(whileLocked("select from workhorse.job_run order by job_id limit 1 for key share", call::run)
			.column("job_id")).containsExactly(free.jobId());
	}

	@Test
	void onlyARunningJobCanHaveALingeringHandler() {
		assertThat(select("select from workhorse.as_lingering(?, 'stopped', ?)", putBack().jobId(), NOW).count())
			.isZero();
	}

	@Test
	void handlerKeepsTheKeyThatItsJobHasPassedOn() {
		UUID next = job();
		setJob(next, KEY);
		assertThat(select("select key_hash = sha256('key') from workhorse.as_lingering(?, 'stopped', ?)",
				running("next_id = ?", next).jobId(), NOW)
			.value()).isEqualTo(true);
	}

	@Test
	void removalSkipsLockedHandlersAndLeavesOtherAttempts() {
		Lease locked = lingering("cause = 'stopped'");
		Lease free = lingering("cause = 'timed-out'");
		Call call = statement("worker/recording/remove-lingering").with(locked, free, lingering("fence = 8"));
		assertThat(whileLocked("select from workhorse.lingering_handler where cause = 'stopped' for update", call::run)
			.column("job_id")).containsExactly(free.jobId());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void handlerBlocksTheJobOfItsKeyOnlyIfThatIsExclusive(boolean exclusive) {
		node(NODE, at(30));
		lingering(KEY);
		UUID job = job();
		setJob(job, KEY + ", key_exclusive = ?", exclusive);
		setJob(job(), "key_hash = sha256('other'), key_exclusive = true");
		assertThat(heldBack()).isEqualTo((exclusive) ? List.of(job) : List.of());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void handlerBlocksTheJobsOfItsScheduleUnlessTheyMayOverlap(boolean overlap) {
		node(NODE, at(30));
		UUID own = lingering("schedule = 's'").jobId();
		UUID last = job();
		schedule("s", "overlap = ?, last_job_id = ?", overlap, last);
		schedule("other", "last_job_id = ?", job());
		assertThat(heldBack()).isEqualTo((overlap) ? List.of() : List.of(own, last));
	}

	@ParameterizedTest
	@ValueSource(strings = { "s", "other" })
	void handlerOfAScheduleThatIsRemovedOrHasNoLastJobBlocksOnlyItsOwnJob(String stored) {
		node(NODE, at(30));
		schedule(stored);
		UUID own = lingering("schedule = 's'").jobId();
		assertThat(heldBack()).containsExactly(own);
	}

	@Test
	void handlerOfANodeThatHasStoppedBlocksNothing() {
		lingering("schedule = 's', concurrency_key = 'a'");
		assertThat(heldBack()).isEmpty();
		assertThat(select("select unnest(workhorse.lingering_keys('q'))").column()).isEmpty();
	}

	private List<Object> heldBack() {
		return select("select unnest(workhorse.held_back_jobs())").column();
	}

}
