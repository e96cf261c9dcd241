package dev.workhorse.internal.recurring;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Rows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How recovered occurrences are held until their schedule is idle.
 */
class BlockedOccurrencesIntegrationTests extends AbstractStatementTests {

	@Test
	void onlyOccurrencesThatMayNotOverlapAreBlocked() {
		schedule("alone");
		schedule("overlaps", "overlap = true");
		List<UUID> ids = List.of(occurrence("alone", 0), occurrence("overlaps", 0), occurrence("removed", 0), job());
		occurrence("alone", -60);
		statement("recurring/hold-occurrences").with("ids", ids).run();
		assertThat(
				select("select schedule from workhorse.job_run where state = 'waiting' and after_id = job_id").column())
			.containsExactlyInAnyOrder("alone", "removed");
	}

	@Test
	void oldestOccurrenceIsReleasedWithItsKeyAndTheNextOneWaitsForIt() {
		schedule("s", "last_job_id = ?", finished("succeeded"));
		held(-60);
		UUID oldest = held(-120);
		setJob(oldest, "concurrency_key = 'a'");
		assertThat(release().count()).isOne();
		assertThat(run(oldest, "state, after_id, concurrency_key")).containsExactly("ready", null, "a");
		assertThat(release().count()).isZero();
	}

	@Test
	void releasedOccurrenceThatIsNotDueIsScheduled() {
		UUID job = held(-60);
		setRun(job, "run_at = ?", at(1));
		release();
		assertThat(run(job, "state")).containsExactly("scheduled");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void occurrenceWaitsForTheLastJobEvenIfTheScheduleIsRemoved(boolean removed) {
		schedule("s", "last_job_id = ?", job());
		held(-60);
		if (removed) {
			statement("recurring/remove-recurring-job").with("name", "s").run();
		}
		assertThat(release().count()).isZero();
	}

	@Test
	void lastJobThatIsBlockedItselfIsReleased() {
		schedule("s", "last_job_id = ?", held(-60));
		assertThat(release().count()).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "s, 0", "other, 1" })
	void occurrenceWaitsForALingeringHandlerOfItsSchedule(String schedule, int released) {
		node(NODE, at(30));
		lingering("schedule = ?", schedule);
		held(-60);
		assertThat(release().count()).isEqualTo(released);
	}

	@ParameterizedTest
	@ValueSource(strings = { "payload = '2'", "type = 'older'" })
	void occurrenceWithOlderContentIsSuperseded(String content) {
		UUID last = finished("succeeded");
		schedule("s", "last_job_id = ?", last);
		UUID outdated = held(-120);
		setJob(outdated, content);
		UUID current = held(-60);
		release();
		assertThat(outcome(outdated, "state")).containsExactly("superseded");
		assertThat(select("select newer_id from workhorse.job where id = ?", outdated).value()).isEqualTo(last);
		assertThat(run(current, "state")).containsExactly("ready");
	}

	@ParameterizedTest
	@ValueSource(strings = { "job", "job_run" })
	void lockedOccurrenceWithOlderContentIsNeitherSupersededNorReleased(String table) {
		schedule("s", "last_job_id = ?", finished("succeeded"));
		UUID outdated = held(-60);
		setJob(outdated, "payload = '2'");
		whileLocked("select from workhorse.%s for share".formatted(table), this::release);
		assertThat(run(outdated, "state")).containsExactly("waiting");
	}

	@Test
	void lockedOccurrenceIsNotOvertaken() {
		held(-120);
		held(-60);
		assertThat(
				whileLocked("select from workhorse.job_run order by job_id limit 1 for update", this::release).count())
			.isZero();
	}

	@Test
	void eachScheduleIsJudgedByItsOwnLastJob() {
		UUID foreign = finished("succeeded");
		setJob(foreign, "payload = '2'");
		execute("insert into workhorse.removed_recurring_job (name, last_job_id) values ('removed', ?)", job());
		schedule("other", "last_job_id = ?", foreign);
		UUID outdated = held(-180);
		setRun(outdated, "schedule = 'other'");
		UUID unscheduled = held(-120);
		setRun(unscheduled, "schedule = 'unknown'");
		schedule("s", "last_job_id = ?", finished("succeeded"));
		UUID own = held(-60);
		assertThat(release().count()).isEqualTo(2);
		assertThat(
				select("select job_id from workhorse.job_run where schedule is not null and state = 'ready'").column())
			.containsExactlyInAnyOrder(unscheduled, own);
		assertThat(select("select job_id from workhorse.job_outcome where state = 'superseded'").column())
			.containsExactly(outdated);
	}

	private UUID occurrence(String schedule, int planned) {
		UUID job = job();
		setJob(job, "occurrence = ?", "{\"name\": \"%s\", \"planned\": \"%s\"}".formatted(schedule, at(planned)));
		return job;
	}

	private UUID held(int planned) {
		UUID job = occurrence("s", planned);
		setRun(job, "schedule = 's', state = 'waiting', after_id = job_id");
		return job;
	}

	private Rows release() {
		return statement("recurring/release-occurrences").run();
	}

}
