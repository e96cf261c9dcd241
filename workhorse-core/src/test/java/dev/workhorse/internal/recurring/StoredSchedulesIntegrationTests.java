package dev.workhorse.internal.recurring;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Call;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The statements that store, pause, list and remove recurring jobs.
 */
class StoredSchedulesIntegrationTests extends AbstractStatementTests {

	@ParameterizedTest
	@CsvSource({ "true, false, 0, 1", "false, true, 0, 1", "false, false, -1, 1", "false, false, 0, 0" })
	void declarationReplacesAnotherOnlyIfItIsTheNewestOrThatHasLapsed(boolean newest, boolean own, int until,
			int stored) {
		schedule("s", "declared_by = ?, declared_until = ?, type = 'older'", (own) ? NODE : newId(), at(until));
		store().with("declared_by", NODE).with("newest", newest).run();
		assertThat(this.database.count("recurring_job where type = 'work'")).isEqualTo(stored);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', value = { "every_s = 60 | 9 | 9", "every_s = 30 | 9 | 60",
			"zone = 'CET' | 9 | 60", "every_s = 30 | 0 | 0", "every_s = 30, paused = '{}' | 9 | 9" })
	void nextTimeChangesOnlyWithTheScheduleAndNotWhileItIsDueOrPaused(String stored, int before, int after) {
		schedule("s", "next_at = ?, " + stored, at(before));
		store().run();
		assertThat(nextAt()).isEqualTo(at(after));
	}

	@Test
	void requestedRunSurvivesAPauseAndTheResumption() {
		schedule("s", "next_at = ?", at(9));
		act("run-recurring-job-now");
		act("pause-recurring-job");
		assertThat(nextAt()).isEqualTo(NOW);
		act("resume-recurring-job");
		assertThat(nextAt()).isEqualTo(NOW);
	}

	@Test
	void requestedRunLeavesAnEarlierTimeAlone() {
		schedule("s", "next_at = ?", at(-9));
		act("run-recurring-job-now");
		assertThat(nextAt()).isEqualTo(at(-9));
	}

	@Test
	void pauseAndResumptionTellWhetherTheyChangedAnything() {
		schedule("s");
		schedule("other");
		assertThat(act("resume-recurring-job")).isEmpty();
		assertThat(act("pause-recurring-job")).containsExactly("s");
		assertThat(nextAt()).isNull();
		assertThat(act("pause-recurring-job")).isEmpty();
		assertThat(act("resume-recurring-job")).containsExactly("s");
		assertThat(nextAt()).isEqualTo(at(60));
	}

	@ParameterizedTest
	@CsvSource({ "0, 0", "-1, 1" })
	void declaredScheduleIsRemovedOnlyOnceItsDeclarationHasLapsed(int until, int removed) {
		schedule("s", "declared_by = ?, declared_until = ?", NODE, at(until));
		assertThat(act("remove-recurring-job")).hasSize(removed);
	}

	@Test
	void removalKeepsNoNameForAnErasedJob() {
		UUID erased = finished("cancelled");
		setJob(erased, "options = '{\"erased\": true}'");
		schedule("s", "last_job_id = ?", erased);
		assertThat(act("remove-recurring-job")).containsExactly("s");
		assertThat(this.database.count("removed_recurring_job")).isZero();
	}

	@Test
	void scheduleGetsTheLastJobOfItsLatestRemovalBackUnlessItHasOne() {
		schedule("s", "last_job_id = ?", job());
		act("remove-recurring-job");
		UUID newer = job();
		schedule("s", "last_job_id = ?", newer);
		Call restore = statement("recurring/restore-last-jobs").with("name", List.of("s"));
		restore.run();
		act("remove-recurring-job");
		schedule("s");
		restore.run();
		assertThat(select("select last_job_id from workhorse.recurring_job").value()).isEqualTo(newer);
	}

	@Test
	void schedulesAreListedByNameFromTheGivenOne() {
		List.of("unsuccessful", "late", "running", "recovered").forEach((name) -> schedule(name));
		Call list = statement("recurring/list-recurring-jobs").with("max_rows", 20);
		assertThat(list.with("from", "recovered").run().column("name")).containsExactly("recovered", "running",
				"unsuccessful");
	}

	@Test
	void otherSchedulesStayAsTheyAre() {
		schedule("other", "next_at = null, paused = '{}'");
		execute("insert into workhorse.removed_recurring_job (name, last_job_id) values ('other', ?)", job());
		schedule("s");
		assertThat(act("resume-recurring-job")).isEmpty();
		assertThat(act("run-recurring-job-now")).containsExactly("s");
		statement("recurring/restore-last-jobs").with("name", List.of("s")).run();
		assertThat(select("select last_job_id from workhorse.recurring_job").column()).containsOnlyNulls();
		assertThat(act("remove-recurring-job")).containsExactly("s");
	}

	@Test
	void eachRestoredScheduleGetsItsOwnLastJob() {
		List<UUID> last = List.of(job(), job());
		execute("insert into workhorse.removed_recurring_job (name, last_job_id) values ('a', ?), ('b', ?)",
				last.toArray());
		Stream.of("a", "b").forEach(this::schedule);
		statement("recurring/restore-last-jobs").with("name", List.of("a", "b")).run();
		assertThat(select("select last_job_id from workhorse.recurring_job order by name").column()).isEqualTo(last);
	}

	private Object nextAt() {
		return select("select next_at from workhorse.recurring_job where name = 's'").value();
	}

	private List<Object> act(String statement) {
		return statement("recurring/" + statement).with("name", "s")
			.with("details", "{}")
			.with("next_at", at(60))
			.run()
			.column();
	}

	private Call store() {
		return statement("recurring/store-recurring-jobs").with("name", List.of("s"))
			.with("type", List.of("work"))
			.with("queue", List.of("q"))
			.with("payload", List.of(1))
			.with("priority", List.of(0))
			.with("options", List.of("{}"))
			.with("every", List.of("60 s"))
			.with("fixed_delay", List.of(false))
			.with("zone", List.of("UTC"))
			.with("overlap", List.of(false))
			.with("catch_up", List.of(false))
			.with("next_at", List.of(at(60)))
			.with("lease_s", 120)
			.with("newest", false);
	}

}
