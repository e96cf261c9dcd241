package dev.workhorse.internal.sql;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.worker.AbstractStatementTests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what a job keeps when {@code replace-run.part.sql} and
 * {@code replace-job.part.sql} give it a newer request.
 */
class ReplacePartsIntegrationTests extends AbstractStatementTests {

	private static final UUID REQUEST = new UUID(2, 2);

	@ParameterizedTest
	@CsvSource({ "-9, -1, -9, true", "-9, -20, -20, true", "9, 9, 9, true", "-9, 9, 9, false", "9, -1, -1, false",
			"9, 8, 8, false" })
	void jobKeepsItsPositionIfItsTimeStaysOrBothTimesHavePassed(int before, int requested, int after, boolean keeps) {
		UUID job = job("run_at = ?", at(before));
		replaceRun(job, "cast(? as timestamptz) as run_at", at(requested));
		assertThat(run(job, "state, run_at, placed_at, place_id")).containsExactly((after > 0) ? "scheduled" : "ready",
				at(after), at((keeps) ? Math.min(before, 0) : 0), (keeps) ? null : REQUEST);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			value = { "'q' as queue | true", "'other' as queue | false", "'b' as concurrency_key | false" })
	void jobKeepsItsPositionAndItsKeyOnlyUnderTheSameQueueAndKey(String request, boolean keeps) {
		UUID job = job("run_at = ?, placed_at = ?, holds_key = true", at(-9), at(-5));
		replaceRun(job, request);
		assertThat(run(job, "holds_key, placed_at, place_id")).containsExactly(keeps, at((keeps) ? -5 : 0),
				(keeps) ? null : REQUEST);
	}

	@Test
	void jobBehindAnotherKeepsWaiting() {
		UUID job = job("state = 'waiting', after_id = ?", newId());
		replaceRun(job, "5000 as delay_ms");
		assertThat(run(job, "state, run_at")).containsExactly("waiting", at(5));
	}

	@ParameterizedTest
	@CsvSource({ "debounce, false, 3, , 10", "debounce, true, 3, , 2", "debounce, false, 0, , 2",
			"debounce, false, 3, 3605000, 5", "debounce, false, 3, 1000, 0", "debounce-slot, false, 3, , 3" })
	void debounceWindowIsResetWhileItIsOpenAndWithinTheMaximumDelay(String mode, boolean preserve, int expires,
			Integer maxDelay, int due) {
		UUID job = job("state = 'scheduled', run_at = ?", at(2));
		replaceRun(job,
				"cast(? as text) as key_mode, cast(? as boolean) as preserve, cast(? as timestamptz) as key_expires_at, cast(? as bigint) as max_delay_ms",
				mode, preserve, at(expires), maxDelay);
		assertThat(run(job, "run_at")).containsExactly(at(due));
	}

	@ParameterizedTest
	@CsvSource({ "0, false, 3, ", "1, false, 3, 2", "2, false, 3, 3", "3, false, 4, 4", "2, true, 3, 2" })
	void newPayloadRunsAtLeastOnce(int attempt, boolean suspended, String maxAttempts, String minAttempts) {
		replaceJob(job(), attempt, suspended, true);
		assertThat(stored("options ->> 'maxAttempts', options ->> 'minAttempts'")).containsExactly(maxAttempts,
				minAttempts);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void jobRemembersItsOriginalPositionOnlyIfItKeepsIt(boolean keeps) {
		replaceJob(job(), 1, false, keeps);
		assertThat(stored("due_at, place_id")).containsExactly(at((keeps) ? -3600 : 9), (keeps) ? null : REQUEST);
	}

	@ParameterizedTest
	@CsvSource({ "debounce, 9", "debounce-slot, 3" })
	void onlyADebounceKeyExpiresWithTheNewDueTime(String mode, int expires) {
		UUID job = job();
		setJob(job, "key_mode = ?, key_expires_at = ?", mode, at(3));
		replaceJob(job, 0, false, false);
		assertThat(stored("key_expires_at")).containsExactly(at(expires));
	}

	@Test
	void otherJobsStayAsTheyAre() {
		job();
		UUID job = job();
		replaceRun(job, "'other' as queue");
		replaceJob(job, 0, false, false);
		assertThat(select("select job_id from workhorse.job_run where queue = 'other'").column()).containsExactly(job);
		assertThat(select("select id from workhorse.job where replacements > 0").column()).containsExactly(job);
	}

	/** The given columns replace those of a dedupe request that is due at once. */
	private void replaceRun(UUID job, String columns, Object... values) {
		select("""
				with replacing as (
				  select request.*
				  from (
				    select
				      cast('%s' as uuid) as id, cast('%s' as uuid) as job_id, 'q' as queue, cast(null as text) as concurrency_key,
				      cast(null as timestamptz) as run_at, 0 as delay_ms, 'dedupe' as key_mode, false as preserve,
				      cast(null as timestamptz) as key_expires_at, 0 as max_delay_ms, workhorse.clock() as at
				  ) as defaults
				  cross join lateral (
				    select
				      id, job_id, queue, concurrency_key, run_at, delay_ms, key_mode, preserve, key_expires_at, max_delay_ms, at,
				      'work' as type, 0 as priority, 10000 as key_window_ms, at as placed_at, at as opens_at,
				      at + '-1 hour' as created_at
				    from (select %s) as given
				  ) as request
				)
				%s"""
			.formatted(REQUEST, job, columns, part("replace-run")), values);
	}

	private void replaceJob(UUID job, int attempt, boolean suspended, boolean keepsPosition) {
		select("""
				with replaced as (
				  select
				    ctid as row_id, queue, type, payload, priority, concurrency_key, run_at, tags, trace_context, key_fingerprint,
				    key_window_ms, '{"maxAttempts": "3"}' as options, false as follow_up, workhorse.clock() as at,
				    workhorse.clock() as placed_at, workhorse.clock() + '9 s' as due_at, cast(? as uuid) as place_id,
				    cast(? as integer) as attempt, cast(? as boolean) as suspended, cast(? as boolean) as keeps_position
				  from workhorse.job
				  where id = ?
				)
				%s"""
			.formatted(part("replace-job")), REQUEST, attempt, suspended, keepsPosition, job);
	}

	private List<Object> stored(String columns) {
		return select("select %s from workhorse.job".formatted(columns)).row();
	}

}
