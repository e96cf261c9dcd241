package dev.workhorse.growth;

import java.util.UUID;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.Audit;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.COST)
class RecoveryGrowthIntegrationTests extends AbstractGrowthTests {

	private static final Audit AUDIT = new Audit("operator", "the provider is back");

	@Test
	void childrenOfAParentThatCannotContinueAreRetriedInLinearTime() {
		assertFlat("blocks for each retried child of a blocked parent", TestSize.of(15, 100), (size) -> {
			failParent(seedFailedChildren(size + 1));
			UUID last = this.jdbc.queryForObject(
					"select id from workhorse.job where type = 'child' order by child_name desc limit 1", UUID.class);
			this.node.jobs().dismiss(last, AUDIT);
			return blocksForEachRetry(size);
		});
	}

	@Test
	void childrenOfALiveParentAreRetriedInLinearTime() {
		assertFlat("blocks for each retried child of a live parent", TestSize.of(15, 100), (size) -> {
			seedFailedChildren(20 * size);
			sql("update workhorse.job_outcome set dismissed = true from workhorse.job"
					+ " where id = job_id and cast(payload as integer) > 10");
			return blocksForEachRetry(10);
		});
	}

	@Test
	void parentIsRetriedWithItsChildrenInLinearTime() {
		assertFlat("blocks of the parent's error for 100 retried children", TestSize.of(100, 1_000), (size) -> {
			failParent(seedFailedChildren(size));
			long before = errorBlocks();
			blocksForEachRetry(size + 1);
			return Math.max(1, 100 * (errorBlocks() - before) / size);
		});
	}

	private long errorBlocks() {
		this.jdbc.execute("select pg_stat_force_next_flush()");
		return this.jdbc.queryForObject(
				"select toast_blks_hit + toast_blks_read from pg_statio_user_tables where relname = 'job_outcome'",
				Long.class);
	}

	private long blocksForEachRetry(int jobs) {
		return blocks(() -> assertThat(
				Internals.of(this.node).jobs().retryAll(DeadLetterFilter.all(), "request", AUDIT, false))
			.isEqualTo(jobs)) / jobs;
	}

	private UUID seedFailedChildren(int count) {
		start((payload, job) -> null);
		UUID parent = this.node.queue().enqueue("work", 0);
		// Indexes of a single page would make the small size look cheaper than it is.
		seedJobs("other", 1_000);
		seedJobs("child", count);
		sql("update workhorse.job set parent_id = ?, child_name = md5(id::text), depth = 1 where type = 'child'",
				parent);
		sql("""
				insert into workhorse.job_outcome (job_id, state, attempt, error, finished_at)
				select id, case type when 'child' then 'failed' else 'succeeded' end, 1, '{}', created_at
				from workhorse.job where type <> 'work'""");
		sql("""
				insert into workhorse.checkpoint (job_id, name, seq, child_id, stored_at)
				select parent_id, child_name, 0, id, created_at from workhorse.job where type = 'child'""");
		sql("""
				insert into workhorse.job_wait (job_id, name, kind, seq, fence, since, child_id)
				select job_id, name, 'child', 0, 1, stored_at, child_id from workhorse.checkpoint""");
		return parent;
	}

	private void failParent(UUID parent) {
		sql("delete from workhorse.job_run");
		sql("""
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at, error)
				select ?, 'failed', 1, now(),
				  '{"failedAtChild": true, "caughtWaits": []}' || jsonb_build_object('fatalChildren', jsonb_agg(name))
				from workhorse.checkpoint""", parent);
	}

}
