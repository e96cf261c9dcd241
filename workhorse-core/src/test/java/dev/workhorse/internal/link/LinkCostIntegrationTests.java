package dev.workhorse.internal.link;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.operations.query.OpenWorkflows;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.worker.poll.JobPromoter;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.testsupport.TestSize;
import dev.workhorse.workflow.LinkedJob;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.COST)
class LinkCostIntegrationTests extends AbstractLinkTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unusedAndFrozenAt(START);

	LinkCostIntegrationTests() {
		super(database);
	}

	@BeforeAll
	static void turnAutovacuumOff() {
		database.turnAutovacuumOff();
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
		assertThat(rowsReadBy(() -> this.workflows.graph(group))).isBetween((long) size, 25L * size);
		assertThat(rowsReadBy(() -> this.workflows.inProgress(10))).isBetween((long) size, 25L * size);

		this.jobs.cancel(root, AUDIT);
		rows += checkAll();
		assertThat(rowsReadBy(() -> this.workflows.inProgress(10))).as("with only finished workflows").isLessThan(10);
		assertThat(state(group)).isEqualTo(JobState.READY);
		assertThat(this.workflows.progress(group).cancelled()).isEqualTo(size);
		assertThat(rows).isBetween((long) size, 50L * size);
	}

	@Test
	void listOfWorkflowsReadsFewMembersOfAGroup() {
		this.workflows.enqueueGroup(request("done", NOW),
				Collections.nCopies(TestSize.of(500, 100_000), request("member", NOW)));
		checkAll();
		// The holds of the listed jobs have a bound of their own.
		OpenWorkflows open = new OpenWorkflows(new CallerTransaction(database.dataSource(), "workhorse"),
				(ids) -> Map.of());
		assertThat(rowsReadBy(() -> assertThat(open.list(10).items()).hasSize(1))).isLessThan(200);
	}

	// With the statistics of one large group, a job's links look like the whole table.
	@Test
	void searchAndActionReadEachLinkOfAnAnalyzedGroupAFewTimes() {
		int size = TestSize.of(500, 100_000);
		UUID group = this.workflows
			.enqueueGroup(request("done", NOW), Collections.nCopies(size, request("member", NOW)))
			.jobId();
		database.jdbc().execute("analyze workhorse.job_link");
		JobSearch workflow = JobSearch.all().inWorkflowOf(group);
		assertThat(List.of(rowsReadBy(() -> this.jobs.search(workflow, null, 10)),
				rowsReadBy(() -> this.jobs.prepareBulk(BulkAction.cancel(), workflow)),
				rowsReadBy(() -> this.jobs.prepareBulk(BulkAction.purge(), JobSearch.all().membersOf(group))),
				rowsReadBy(() -> this.workflows.graph(group))))
			.allSatisfy((rows) -> assertThat(rows).isBetween((long) size, 50L * size));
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
	void dependentIsEnqueuedWithOneStatement() {
		UUID first = enqueue("first", LATER);
		StatementCounter counter = database.countStatements();
		Workhorse caller = Workhorse.builder(counter.dataSource()).build();
		caller.queue().enqueue("work", "connects", NOW.after(first));
		counter.reset();
		caller.queue().enqueue("work", "next", NOW.after(first));
		assertThat(counter.statements() + counter.commits()).isOne();
	}

	// The parent is claimed, reads its steps and children, starts the next child, reads
	// its
	// state and is suspended. That child is claimed, and its success resumes the parent.
	@Test
	void awaitedChildTakesEightStatementsAndNoPoll() {
		int children = 20;
		StatementCounter counter = database.countStatements();
		Workhorse worker = Workhorse.builder(counter.dataSource())
			.manual()
			.lease(Duration.ofHours(1))
			.handler(HandlerDefinition.of("work", String.class, (payload, job) -> payload))
			.handler(HandlerDefinition.of("loop", String.class, (payload, job) -> {
				for (int i = 0; i < children; i++) {
					job.invokeChild("child-" + i, "work", payload);
					job.awaitChild("child-" + i, String.class);
				}
				return null;
			}))
			.build();
		worker.start();
		try {
			this.queue.enqueue("loop", "");
			IntStream.range(0, 10).forEach((run) -> assertThat(worker.runNext()).isPresent());
			counter.reset();
			assertThat(worker.runNext()).isPresent();
			assertThat(worker.runNext()).isPresent();
			int ofRuns = counter.statements() + counter.commits();
			assertThat(database.count("job_run where type = 'loop' and state = 'ready'")).isOne();
			this.jobs.pause("default", AUDIT);
			counter.reset();
			assertThat(worker.runNext()).isEmpty();
			// A manual run also polls and searches. One without a job shows that cost.
			int ofPoll = counter.statements() + counter.commits();
			assertThat(ofRuns - 2 * ofPoll).isEqualTo(8);
		}
		finally {
			worker.stop(Duration.ZERO);
		}
	}

	@Test
	void linkOfAChainTakesTwoStatements() {
		int links = 100;
		UUID first = enqueue("first", LATER);
		UUID last = first;
		for (int i = 0; i < links; i++) {
			last = enqueue("link", NOW.after(last));
		}
		runDue();
		StatementCounter counter = database.countStatements();
		Workhorse worker = builder().workerDataSource(counter.dataSource()).lease(Duration.ofHours(1)).build();
		worker.start();
		try {
			// Polls depend on the time that passes. The chain must not need them.
			Loops loops = Loops.of(worker);
			loops.poll();
			loops.loop(JobPromoter.class).stop(System.nanoTime() + Duration.ofMinutes(1).toNanos());
			counter.reset();
			this.jobs.runNow(first, AUDIT);
			loops.parts().dispatchers().get("default").wake();
			Polling.await("the chain").until(() -> this.ran.size() > links);
			// the first job, and a few statements with which the other loops start
			assertThat(counter.statements()).isBetween(2 * links, 2 * links + 12);
		}
		finally {
			worker.stop(Duration.ZERO);
		}
	}

	@Test
	void dependentsOfALockedJobAreNotCheckedAgainUntilItIsFree() {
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
			total += rowsReadBy(() -> checker.checkIfDue(Duration.ZERO, "-infinity"));
		}
		return total;
	}

	private static long rowsReadBy(Runnable call) {
		return database.transaction().execute((status) -> {
			long before = rowsRead();
			call.run();
			return rowsRead() - before;
		});
	}

	private static long rowsRead() {
		return database.jdbc()
			.queryForObject(
					"select sum(seq_tup_read + idx_tup_fetch) from pg_stat_xact_user_tables where schemaname = 'workhorse'",
					Long.class);
	}

}
