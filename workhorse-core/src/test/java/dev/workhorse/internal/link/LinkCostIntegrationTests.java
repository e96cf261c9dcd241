package dev.workhorse.internal.link;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.TestSize;
import dev.workhorse.workflow.LinkedJob;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

class LinkCostIntegrationTests extends AbstractLinkTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	LinkCostIntegrationTests() {
		super(database);
	}

	@Test
	void manyAfterOneAndOneAfterManyTakeShortChecksAndNoneWhileIdle() {
		int size = TestSize.of(2_000, 10_000);
		UUID root = enqueue("root", LATER);
		UUID group = this.workflows
			.enqueueGroup(request("done", NOW), Collections.nCopies(size, request("member", NOW.after(root))))
			.jobId();
		assertThat(this.workflows.dependents(root).map(LinkedJob::jobId).distinct()).hasSize(size);
		long rows = checkAll();
		assertThat(database.count("job_waiter where check_at is not null")).isZero();
		this.jobs.cancel(root, AUDIT);
		rows += checkAll();
		assertThat(state(group)).isEqualTo(JobState.READY);
		assertThat(this.workflows.progress(group).cancelled()).isEqualTo(size);
		assertThat(rows).isBetween((long) size, 50L * size);
	}

	@Test
	void membersAreCancelledInSlices() {
		UUID group = this.workflows.enqueueGroup(request("done", NOW), Collections.nCopies(150, request("member", NOW)))
			.jobId();
		assertThat(this.workflows.cancelMembers(group, AUDIT)).isEqualTo(150);
		runDue();
		assertThat(this.ran).containsExactly("done");
	}

	/** Check until nothing is due, and return how many rows that read. */
	private long checkAll() {
		LinkChecker checker = new LinkChecker(new SchemaJdbc(database.dataSource(), "workhorse"), new WakeUps(),
				new Listeners(List.of()));
		long total = 0;
		while (database.count("job_waiter where check_at is not null") + database.count("link_notice") > 0) {
			total += database.transaction().execute((status) -> {
				long before = rowsRead();
				checker.checkIfDue(Duration.ZERO);
				return rowsRead() - before;
			});
		}
		return total;
	}

	private static long rowsRead() {
		return database.jdbc()
			.queryForObject(
					"select sum(seq_tup_read + idx_tup_fetch) from pg_stat_xact_user_tables where schemaname = 'workhorse'",
					Long.class);
	}

}
