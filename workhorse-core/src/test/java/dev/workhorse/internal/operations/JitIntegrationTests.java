package dev.workhorse.internal.operations;

import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.DeadLetterFilter;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * With JIT, a retry of five dependent jobs took PostgreSQL more than five seconds.
 */
class JitIntegrationTests {

	private static final Audit AUDIT = new Audit("ada", "the provider is back");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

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

}
