package dev.workhorse.internal.recurring;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Call;
import dev.workhorse.internal.worker.Rows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Which recurring jobs {@code take-due.sql} takes, and what it says of their earlier
 * occurrences.
 */
class TakeDueIntegrationTests extends AbstractStatementTests {

	@Test
	void nodeTakesTheDueSchedulesThatItCanStartLongestDueFirst() {
		schedule("put");
		schedule("own", "next_at = ?, declared_by = ?, declared_until = ?", at(-1), NODE, at(99));
		schedule("foreign", "declared_by = ?, declared_until = ?", NODE, at(99));
		schedule("far", "zone = 'Mars'");
		schedule("later", "next_at = ?", at(1));
		schedule("locked");
		Call take = take().with("declared", List.of("own")).with("unknown_zones", List.of("Mars"));
		assertThat(whileLocked("select from workhorse.recurring_job where name = 'locked' for update", take::run)
			.column("name")).containsExactly("own", "put");
	}

	@Test
	void nextOccurrenceIsAFutureOneThatThisNodeCanStart() {
		schedule("due");
		schedule("foreign", "next_at = ?, declared_by = ?, declared_until = ?", at(1), NODE, at(99));
		schedule("far", "next_at = ?, zone = 'Mars'", at(2));
		schedule("own", "next_at = ?, declared_by = ?, declared_until = ?", at(3), NODE, at(99));
		schedule("put", "next_at = ?", at(4));
		Call next = statement("recurring/find-next-occurrence").with("declared", List.of())
			.with("unknown_zones", List.of("Mars"));
		assertThat(next.run().value()).isEqualTo(4_000);
		assertThat(next.with("declared", List.of("own")).run().value()).isEqualTo(3_000);
	}

	@Test
	void takesOnlyRequestedRunsIfAskedTo() {
		schedule("planned");
		schedule("asked", "run_now = '{}'");
		assertThat(take().with("only_asked", true).run().column("name")).containsExactly("asked");
	}

	@Test
	void headStartTakesOnlySchedulesWithoutALiveJob() {
		schedule("idle", "next_at = ?, last_job_id = ?", at(1), finished("succeeded"));
		schedule("busy", "last_job_id = ?", job());
		schedule("recovered");
		job("schedule = 'recovered'");
		assertThat(take().with("ahead_ms", 1_000).run().column("name")).containsExactly("idle");
	}

	@Test
	void scheduleWaitsUntilTheExpiredLeaseOfItsLastJobIsRecovered() {
		schedule("expired", "last_job_id = ?", running("lease_until = ?", at(-1)).jobId());
		schedule("leased", "last_job_id = ?", running().jobId());
		assertThat(take().run().row("name", "running", "waiting_id")).containsExactly("leased", true, null);
	}

	@ParameterizedTest
	@ValueSource(strings = { "queue", "type" })
	void scheduleThatNoLiveNodeHandlesStaysDueUntilItIsLate(String column) {
		node(newId(), NOW);
		execute("update workhorse.worker set queues = '{q,other}', types = '{work,other}'");
		node(NODE, at(30));
		schedule("waits", column + " = 'other', next_at = ?", at(-60));
		schedule("late", column + " = 'other', next_at = ?", at(-61));
		schedule("catches up", column + " = 'other', next_at = ?, catch_up = true", at(-2));
		schedule("asked", column + " = 'other', next_at = ?, run_now = '{}'", at(-1));
		schedule("handled");
		Rows taken = take().run();
		assertThat(taken.column("name")).containsExactly("late", "catches up", "asked", "handled");
		assertThat(taken.column("unattended")).containsExactly(true, true, false, false);
	}

	@Test
	void stopsOnceThePayloadsFillTheBytesAndOverestimatesCompressedOnes() {
		schedule("first", "next_at = ?, payload = to_jsonb(repeat('a', 500))", at(-2));
		schedule("compressed", "next_at = ?, payload = to_jsonb(repeat('a', 10000))", at(-1));
		schedule("last");
		assertThat(take().with("max_bytes", 1).run().column("name")).containsExactly("first");
		assertThat(take().with("max_bytes", 5_000).run().column("name")).containsExactly("first", "compressed");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			value = { "state = 'ready' | true | false", "state = 'scheduled' | true | false",
					"suspended = true | false | true", "state = 'waiting' | false | true",
					"state = 'waiting', after_id = job_id | false | false" })
	void lastJobIsSupersededUnlessItHasBegun(String assignments, boolean superseded, boolean running) {
		UUID last = job(assignments);
		setJob(last, "occurrence = jsonb_build_object('previous', cast(? as text))", at(-120));
		schedule("s", "last_job_id = ?, last_at = ?", last, at(-60));
		assertThat(take().run().row("waiting_id", "running", "previous")).containsExactly((superseded) ? last : null,
				running, at((superseded) ? -120 : -60));
	}

	@Test
	void otherReadyJobsAreNotSuperseded() {
		job();
		schedule("s", "last_job_id = ?", running().jobId());
		assertThat(seenDuring(take()::run, "select from workhorse.job_run for update skip locked").count())
			.isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(strings = { "job", "job_run" })
	void lockedLastJobCountsAsRunning(String table) {
		schedule("s", "last_job_id = ?", job());
		assertThat(whileLocked("select from workhorse.%s for share".formatted(table), take()::run).row("waiting_id",
				"running"))
			.containsExactly(null, true);
	}

	@Test
	void occurrencesThatMayOverlapAreNotSupersededAndDoNotCountAsRunning() {
		schedule("s", "overlap = true, last_job_id = ?", job());
		assertThat(take().run().row("waiting_id", "running")).containsExactly(null, false);
	}

	@Test
	void lingeringHandlerOfTheScheduleCountsAsRunning() {
		node(NODE, at(30));
		lingering("schedule = 'lingers'");
		schedule("lingers", "next_at = ?", at(-1));
		schedule("idle");
		assertThat(take().run().column("running")).containsExactly(true, false);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', value = { "state = 'ready' | true",
			"state = 'waiting', after_id = job_id | false", "schedule = 'other' | false" })
	void recoveredOccurrenceCountsAsRunningOnceItIsReleased(String assignments, boolean running) {
		schedule("s");
		setRun(job("schedule = 's'"), assignments);
		assertThat(take().run().value("running")).isEqualTo(running);
	}

	@Test
	void recoveredOccurrenceInItsBackoffIsBlockedAgainUnlessItIsTheLastJob() {
		UUID earlier = job("schedule = 's', state = 'scheduled', concurrency_key = 'a', holds_key = true");
		UUID last = job("schedule = 's', state = 'scheduled'");
		job("schedule = 'other', state = 'scheduled'");
		schedule("s", "last_job_id = ?", last);
		assertThat(
				whileLocked("select from workhorse.job_run where holds_key for update", take()::run).value("running"))
			.isEqualTo(true);
		assertThat(take().run().row("waiting_id", "running")).containsExactly(last, false);
		assertThat(select(
				"select job_id, after_id, concurrency_key, holds_key from workhorse.job_run where state = 'waiting'")
			.row()).containsExactly(earlier, earlier, "a", false);
	}

	private Call take() {
		return statement("recurring/take-due").with("ahead_ms", 0)
			.with("declared", List.of())
			.with("unknown_zones", List.of())
			.with("skipped_queues", List.of())
			.with("only_asked", false)
			.with("late_ms", 60_000)
			.with("max_rows", 10)
			.with("max_bytes", 1_000_000);
	}

}
