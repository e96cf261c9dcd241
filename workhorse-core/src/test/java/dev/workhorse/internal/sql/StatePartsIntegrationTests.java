package dev.workhorse.internal.sql;

import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.internal.worker.AbstractStatementTests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what the parts that end, insert, reschedule and purge jobs do with their
 * documented input.
 */
class StatePartsIntegrationTests extends AbstractStatementTests {

	@ParameterizedTest
	@CsvSource({ "succeeded, , ", "failed, , attempt-failed", "cancelled, , cancelled", "superseded, , superseded",
			"superseded, {}, attempt-failed superseded" })
	void historyTellsHowAJobEnded(String state, String error, String kinds) {
		end(running().jobId(), state, "cast(? as jsonb) as error", error);
		assertThat(select("select string_agg(kind, ' ' order by kind) from workhorse.job_event").value())
			.isEqualTo(kinds);
	}

	@Test
	void cancellationNamesAnAttemptOnlyIfOneWasRunning() {
		end(job("attempt = 1"), "cancelled");
		end(running().jobId(), "cancelled");
		end(job("attempt = 2"), "failed");
		assertThat(select("select attempt from workhorse.job_event order by job_id").column()).containsExactly(null, 1,
				2);
	}

	@ParameterizedTest
	@CsvSource({ "superseded, 1", "cancelled, 0", "failed, 0" })
	void onlyASupersededJobRequestsTheCancellationOfItsChildren(String state, int requests) {
		end(job(), state);
		assertThat(this.database.count("follow_up where kind = 'cancel-children'")).isEqualTo(requests);
	}

	@Test
	void endWakesTheParentAndTheJobBehind() {
		UUID parent = newId();
		UUID next = newId();
		end(job("next_id = ?", next), "succeeded", "cast(? as uuid) as parent_id", parent);
		assertThat(select("select job_id from workhorse.follow_up where kind = 'wake'").column())
			.containsExactlyInAnyOrder(parent, next);
	}

	@Test
	void jobIsSupersededByTheGivenJobOrElseByTheOneBehindIt() {
		UUID next = newId();
		UUID newer = newId();
		end(job("next_id = ?", next), "superseded");
		end(job("next_id = ?", next), "superseded", "cast(? as uuid) as newer_id", newer);
		assertThat(select("select cast(details ->> 'as' as uuid) from workhorse.job_event order by job_id").column())
			.containsExactly(next, newer);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			value = { "0 as delay_ms | ready | 0", "5000 as delay_ms | scheduled | 5",
					"5000 as delay_ms, at + '-5 s' as placed_at | ready | 0",
					"at + '5 s' as run_at, true as due_at_commit | ready | 5", "id as after_id | waiting | 0",
					"'debounce' as key_mode, at + '7 s' as key_expires_at | scheduled | 7",
					"'debounce-slot' as key_mode, at + '7 s' as key_expires_at | scheduled | 7",
					"'throttle' as key_mode, at + '7 s' as key_expires_at | ready | 0" })
	void newRunIsReadyIfItIsDueAndWaitsForNoJob(String columns, String state, int due) {
		assertThat(
				select("""
						with new_run as (
						  select *, %s
						  from (select cast(? as uuid) as id, 'q' as queue, 'work' as type, 0 as priority, workhorse.clock() as at) as given
						)
						%s
						returning state, run_at"""
					.formatted(columns, part("insert-run")), newId()).row())
			.containsExactly(state, at(due));
	}

	@ParameterizedTest
	@CsvSource({ "null, 0, ready", "null, 1, scheduled", "job_id, 0, waiting" })
	void rescheduledJobKeepsWaitingBehindAnother(String after, int due, String state) {
		job("after_id = " + after);
		assertThat(select("""
				with rescheduling as (select cast(? as timestamptz) as run_at, workhorse.clock() as at) %s
				from rescheduling returning state""".formatted(part("reschedule")), at(due)).value()).isEqualTo(state);
	}

	@Test
	void purgeLeavesAJobThatWasClaimed() {
		Stream.of("scheduled", "ready", "waiting").forEach((state) -> job("state = ?", state));
		UUID claimed = running().jobId();
		UUID other = job();
		select("with purging as (select id from workhorse.job where id <> ?), %s select from gone"
			.formatted(part("purge")), other);
		assertThat(select("select id from workhorse.job").column()).containsExactlyInAnyOrder(claimed, other);
	}

	@Test
	void supersededJobSaysByWhatInsteadOfItsLastFailure() {
		UUID job = job();
		end(job, "superseded", "cast('{\"type\": \"last\"}' as jsonb) as error, 'the next one' as superseded_by");
		assertThat(outcome(job, "error ->> 'type', error ->> 'message'")).containsExactly("superseded",
				"superseded by the next one");
	}

	private void end(UUID job, String state) {
		end(job, state, "cast(null as jsonb) as error");
	}

	private void end(UUID job, String state, String columns, Object... values) {
		select("""
				with ending as (select cast('%s' as uuid) as job_id, '%s' as state, workhorse.clock() as at, %s), %s
				select
				from ended""".formatted(job, state, columns, part("end")), values);
	}

}
