package dev.workhorse.internal.link;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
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

	@Test
	void linkOfAChainTakesThreeStatements() {
		int links = 100;
		UUID first = enqueue("first", LATER);
		UUID last = first;
		for (int i = 0; i < links; i++) {
			last = enqueue("link", NOW.after(last));
		}
		runDue();
		database.clock().advance(Duration.ofHours(1));
		StatementCounter counter = StatementCounter.on(database.dataSource());
		Workhorse worker = builder().workerDataSource(counter.dataSource()).pollInterval(Duration.ofMinutes(1)).build();
		long start = System.nanoTime();
		worker.start();
		try {
			Polling.await("the chain").until(() -> this.ran.size() > links);
			// The start takes a few. Five times a second the promoter clears notices,
			// and may check and claim a link a second time.
			long others = 40 + 30 * Duration.ofNanos(System.nanoTime() - start).toMillis() / 1_000;
			assertThat((long) counter.statements()).isBetween(2L * links, 3L * links + others);
		}
		finally {
			worker.stop(Duration.ZERO);
		}
	}

	@Test
	void waitersOfALockedJobAreNotCheckedAgainUntilItIsFree() {
		UUID root = enqueue("root", LATER);
		this.queue.enqueueAll(Collections.nCopies(450, request("dependent", LATER.after(root))));
		enqueue("second", NOW.after(enqueue("first", NOW)));
		database.transaction().executeWithoutResult((status) -> {
			this.jobs.runNow(root, AUDIT);
			CompletableFuture.runAsync(this::runDue).join();
			assertThat(this.ran).containsExactly("first", "second");
			assertThat(database.count("job_waiter where check_at is not null")).isZero();
		});
		runDue();
		assertThat(database.count("job_waiter where not released")).isZero();
	}

	/** Check until nothing is due, and return how many rows that read. */
	private long checkAll() {
		LinkChecker checker = new LinkChecker(new SchemaJdbc(database.dataSource(), "workhorse"), (queue, types) -> {
		}, new Listeners(List.of()));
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
