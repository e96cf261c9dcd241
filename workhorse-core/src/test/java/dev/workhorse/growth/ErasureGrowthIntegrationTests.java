package dev.workhorse.growth;

import java.util.Collections;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.removal.JobErasure;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An erasure takes time in proportion to its jobs and to the store, and not to their
 * product. Blocks do not show the difference.
 */
@Tag(Kind.COST)
class ErasureGrowthIntegrationTests extends AbstractGrowthTests {

	private static final int CHILDREN = 10_000;

	@Test
	void countDoesNotCompareEachStoredJobWithEachSelectedOne() {
		assertFlat("microseconds to count a job for an erasure", 100, (size) -> {
			start((payload, job) -> null);
			seedJobs("other", 30 * size);
			seedJobs("work", size);
			sql("update workhorse.job set tags = '{customer}' where type = 'work'");
			sql("analyze");
			JobSearch search = JobSearch.of(JobFilter.all().tagged("customer"));
			return serverMicros(
					() -> assertThat(this.node.jobs().prepareBulk(BulkAction.erase(), search).total()).isEqualTo(size))
					/ size;
		});
	}

	// Both sizes look at as many children in total, since the server counts CPU in ticks.
	@Test
	void errorOfAParentIsReadOnceForAllItsFailedChildren() {
		SqlStatement statement = SqlStatement.load(JobErasure.class, "find-quoting-ancestors.sql");
		assertRoughlyFlat("nanoseconds to find the parent that quotes a child", 200, (size) -> {
			MapSqlParameterSource values = new MapSqlParameterSource("ids", SqlArrays.uuid(seedFailedChildren(size)));
			Runnable find = () -> assertThat(this.jdbc.query(statement.text(), statement.bind(values),
					(row, index) -> SqlValues.texts(row, "child_names").size()))
				.containsExactly(size);
			find.run();
			return 1_000 * serverMicros(() -> Collections.nCopies(CHILDREN / size, find).forEach(Runnable::run))
					/ CHILDREN;
		});
	}

	private List<UUID> seedFailedChildren(int count) {
		seedJobs("parent", 1);
		seedJobs("child", count);
		sql("""
				update workhorse.job
				set parent_id = (select id from workhorse.job where type = 'parent'), child_name = concat('child-', payload)
				where type = 'child'""");
		sql("""
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at, error)
				select parent_id, 'failed', 1, now(), jsonb_build_object('fatalChildren', array_agg(child_name))
				from workhorse.job
				where type = 'child'
				group by parent_id""");
		return this.jdbc.queryForList("select id from workhorse.job where type = 'child'", UUID.class);
	}

}
