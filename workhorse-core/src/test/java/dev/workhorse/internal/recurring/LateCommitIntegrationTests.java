package dev.workhorse.internal.recurring;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.CoreDatabase;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One node commits an occurrence when the next one is due already, just after another
 * node has begun to look for due schedules. To allow that, the first call of this
 * database's clock waits for an advisory lock.
 */
@Tag(Kind.EXHAUSTIVE)
class LateCommitIntegrationTests {

	private static final String HOLD_FIRST_CALL = """
			create sequence public.clock_calls;
			create or replace function workhorse.clock() returns timestamptz language plpgsql volatile as $$
			begin
			  if nextval('public.clock_calls') = 1 then
			    perform pg_advisory_xact_lock_shared(1);
			  end if;
			  return (select frozen_at from workhorse_test.clock_offset);
			end $$""";

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	private final DatabaseClock clock = database.clock();

	private final Dispatchers dispatchers = new Dispatchers(database);

	@Test
	void scheduleKeepsOneLiveJob() {
		Map<String, Recurrence> declared = Map.of("report", Recurrence.cron("@hourly"));
		this.clock.freezeAt(Instant.parse("2026-12-01T00:30:00Z"));
		RecurringDispatcher late = this.dispatchers.start(declared);
		RecurringDispatcher other = this.dispatchers.start(declared);
		this.clock.freezeAt(Instant.parse("2026-12-01T01:00:00Z"));
		database.jdbc().execute(HOLD_FIRST_CALL);
		CompletableFuture<?> overlapping = database.transaction().execute((status) -> {
			database.jdbc().execute("select pg_advisory_xact_lock(1)");
			CompletableFuture<?> round = CompletableFuture.runAsync(other::round);
			database.awaitLockWaiters(1);
			assertThat(CompletableFuture.runAsync(late::round)).succeedsWithin(Polling.TIMEOUT);
			this.clock.freezeAt(Instant.parse("2026-12-01T02:00:00Z"));
			return round;
		});
		assertThat(overlapping).succeedsWithin(Polling.TIMEOUT);
		other.round();
		assertThat(this.dispatchers.planned("report")).hasSize(2);
		assertThat(database.jdbc().queryForList("select cast(job_id as text) from workhorse.job_run", String.class))
			.containsExactly(this.dispatchers.last("report").toString());
	}

}
