package dev.workhorse.growth;

import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.workflow.AwaitedJobs;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.COST)
class AwaitGrowthIntegrationTests extends AbstractGrowthTests {

	private static final SqlStatement FIND_ENDED_JOBS = SqlStatement.load(AwaitedJobs.class, "find-ended-jobs.sql");

	@Test
	void pollReadsOnlyTheResultsThatItReturns() {
		sql("alter table workhorse.job_outcome alter result set storage external");
		assertFlat("blocks of a poll", 10, (callers) -> {
			MapSqlParameterSource values = new MapSqlParameterSource("max_bytes", 2_000_000).addValue("job_ids",
					SqlArrays.uuid(seedResults(callers, 250_000)));
			SchemaJdbc jdbc = new SchemaJdbc(this.counter.dataSource(), "workhorse");
			return blocks(() -> assertThat(jdbc.query(FIND_ENDED_JOBS, values, (row, index) -> row.getString("result")))
				.hasSize(8));
		});
		sql("alter table workhorse.job_outcome alter result set storage extended");
	}

	@Test
	void listOfPrerequisitesDoesNotReadALargeResult() {
		sql("alter table workhorse.job_outcome alter result set storage external");
		assertFlat("blocks to list a prerequisite", 100_000, (bytes) -> {
			UUID prerequisite = seedResults(1, bytes).get(0);
			UUID dependent = this.node.queue().enqueue("work", "", EnqueueOptions.defaults().after(prerequisite));
			return blocks(() -> assertThat(this.node.workflows().prerequisites(dependent)).hasSize(1));
		});
		sql("alter table workhorse.job_outcome alter result set storage extended");
	}

	private List<UUID> seedResults(int count, int bytes) {
		start((payload, job) -> null);
		seedJobs("work", count);
		sql("""
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at, result)
				select id, 'succeeded', 1, clock_timestamp(), to_jsonb(repeat('x', ?)) from workhorse.job""", bytes);
		return this.jdbc.queryForList("select id from workhorse.job", UUID.class);
	}

}
