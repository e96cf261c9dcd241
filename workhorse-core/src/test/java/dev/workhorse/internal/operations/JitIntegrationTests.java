package dev.workhorse.internal.operations;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.recurring.TroubledSchedules;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorWorkflows;
import dev.workhorse.internal.view.UnhandledType;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * With JIT, a retry of five dependent jobs took PostgreSQL more than five seconds.
 */
@Tag(Kind.COST)
class JitIntegrationTests {

	private static final Audit AUDIT = new Audit("ada", "the provider is back");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	@BeforeAll
	static void noteTheSettingAtEachChange() {
		database.jdbc().execute("""
				create table seen (jit text);
				create function note() returns trigger language plpgsql as $$
				begin
				  insert into public.seen values (current_setting('jit'));
				  return null;
				end $$;
				create trigger note after insert on workhorse.job_event for each row execute function note();
				create trigger note after insert on workhorse.bulk_action_job for each row execute function note()
				""");
	}

	@ParameterizedTest
	@ValueSource(strings = { "retry", "redrive", "retryAll" })
	void recoveryRunsWithoutJitAndLeavesTheCallersSettingAlone(String action) {
		UUID job = database.queue().enqueue(action, 1);
		database.jdbc().update("""
				with run as (delete from workhorse.job_run where job_id = ? returning job_id)
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at, error)
				select job_id, 'failed', 1, workhorse.clock(), '{"type": "Down"}' from run
				""", job);
		database.jdbc().update("delete from seen");
		database.transaction().executeWithoutResult((status) -> {
			database.jdbc().execute("set local jit = on");
			switch (action) {
				case "retry" -> database.jobs().retry(job, action, AUDIT);
				case "redrive" -> database.jobs().redrive(job, action, AUDIT);
				default -> database.jobs().retryAll(DeadLetterFilter.all().ofType(action), action, AUDIT, false);
			}
			assertThat(database.jdbc().queryForObject("show jit", String.class)).isEqualTo("on");
		});
		assertThat(database.jdbc().queryForList("select jit from seen", String.class)).containsOnly("off");
	}

	@Test
	void listsAndCountsOfManyJobsRunWithoutJit() {
		EnqueueRequest request = new EnqueueRequest("member", 1, EnqueueOptions.defaults());
		OperatorWorkflows workflows = Internals.of(database.builder().build()).workflows();
		UUID group = workflows.enqueueGroup(request, List.of(request)).jobId();
		database.transaction().executeWithoutResult((status) -> {
			status.setRollbackOnly();
			database.jdbc().execute("set local jit = on");
			hideFromJit("job_link");
			assertThat(workflows.progress(group).total()).isOne();
			assertThat(workflows.prepareCancelMembers(group).total()).isOne();
			hideFromJit("job");
			assertThat(database.jobs().list(JobFilter.all().ofType("member"), null, 10).items()).hasSize(2);
		});
	}

	@Test
	void retryingJobsAreCountedWithoutJit() {
		UUID job = database.queue().enqueue("retrying", 1);
		database.transaction().executeWithoutResult((status) -> {
			status.setRollbackOnly();
			database.jdbc().update("""
					with run as (
					  update workhorse.job_run set state = 'scheduled', attempt = 1 where job_id = ? returning job_id
					)
					insert into workhorse.job_event (job_id, at, kind, attempt, details)
					select job_id, workhorse.clock(), 'attempt-failed', 1, '{"type": "Down"}' from run
					""", job);
			database.jdbc().execute("set local jit = on");
			hideFromJit("job_run");
			assertThat(database.jobs().countAwaitingRetry()).containsEntry("default", 1L);
			assertThat(database.jobs().retryingByError().items()).hasSize(1);
		});
	}

	@Test
	void countsAndTroubledSchedulesAreReadWithoutJit() {
		database.transaction().executeWithoutResult((status) -> {
			status.setRollbackOnly();
			database.queue().enqueue("counted", 1, EnqueueOptions.idempotencyKey("counted").queue("counted"));
			database.jdbc()
				.update("""
						insert into workhorse.recurring_job
						  (name, type, queue, payload, priority, options, every_s, zone, overlap, catch_up, next_at)
						values ('report', 'report', 'default', '1', 0, '{}', 60, 'UTC', false, true, now() - interval '1 hour')
						""");
			database.jdbc().execute("set local jit = on");
			hideFromJit("recurring_job");
			assertThat(TroubledSchedules.find(new CallerTransaction(database.dataSource(), "workhorse"), List.of(), 10))
				.hasSize(1);
			hideFromJit("job_run");
			assertThat(database.jobs().unhandledTypes()).extracting(UnhandledType::type).contains("counted");
			assertThat(database.jobs().statistics(Duration.ZERO).oldestReady()).containsKey("counted");
			assertThat(database.jdbc().queryForObject("show jit", String.class)).isEqualTo("on");
		});
	}

	// The embedded server has no JIT, so the table looks empty wherever JIT is allowed.
	private static void hideFromJit(String table) {
		database.jdbc().execute("""
				alter table workhorse.%1$s rename to hidden_%1$s;
				create view workhorse.%1$s as select * from workhorse.hidden_%1$s where current_setting('jit') = 'off'
				""".formatted(table));
	}

}
