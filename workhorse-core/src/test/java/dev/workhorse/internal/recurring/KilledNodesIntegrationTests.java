package dev.workhorse.internal.recurring;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.workhorse.CoreDatabase;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Nodes that are killed at any moment leave no occurrence out and run none twice.
 */
@Tag(Kind.PROCESS)
class KilledNodesIntegrationTests {

	private static final int JOBS = 20;

	private static final int KILLS = 3;

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@Test
	void eachOccurrenceContinuesTheOneBefore() {
		Workhorse survivor = RecurringJvm.node(database.dataSource());
		for (int i = 0; i < JOBS; i++) {
			survivor.recurringJobs().put("tick-" + i, "tick", null, Recurrence.every(Duration.ofSeconds(1)));
		}
		for (int kill = 0; kill < KILLS; kill++) {
			try (ChildJvm child = ChildJvm.of(RecurringJvm.class).args(database.database().jdbcUrl()).start()) {
				child.awaitLine("working");
				long before = database.count("job");
				Polling.await("more jobs").until(() -> database.count("job") > before + JOBS);
				child.kill9();
			}
		}
		survivor.start();
		long before = database.count("job");
		Polling.await("more jobs").until(() -> database.count("job") > before + 3 * JOBS);
		survivor.stop(Duration.ofSeconds(10));
		List<Map<String, Object>> gaps = database.jdbc().queryForList("""
				select name, planned, previous, before
				from (
				  select
				    occurrence ->> 'name' as name, occurrence ->> 'planned' as planned,
				    occurrence ->> 'previous' as previous,
				    lag(occurrence ->> 'planned') over (partition by occurrence ->> 'name' order by job.id) as before
				  from workhorse.job
				  left join workhorse.job_outcome on job_outcome.job_id = job.id
				  where job_outcome.state is distinct from 'superseded'
				) as occurrence
				where previous is distinct from before
				""");
		assertThat(gaps).isEmpty();
	}

}
