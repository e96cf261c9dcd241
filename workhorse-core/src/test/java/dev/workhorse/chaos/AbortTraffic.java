package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Operators abort transactional handlers, and release them.
 */
final class AbortTraffic implements Traffic {

	private static final String KIND = "aborted";

	private static final Audit AUDIT = new Audit("chaos", "it hangs");

	private static final String NOT_ONCE = """
			select format('%s %s: %s postings', state, id, postings)
			from stored
			cross join lateral (select count(*) as postings from posting where job_id = stored.id) as written
			where type = ? and postings <> 1
			""";

	/** A job hangs only while it is young, so that a backlog does not prolong the run. */
	private static final String MILLIS_TO_HANG = """
			select cast(1000 * extract(epoch from created_at + interval '2 seconds' - clock_timestamp()) as bigint)
			from workhorse.job
			where id = ?
			""";

	private static final String COUNTS = """
			select
			  count(*) filter (where kind = 'attempt-released' and details -> 'by' is not null) as aborts,
			  count(*) filter (where kind = 'handler-released') as releases
			from workhorse.job_event
			where job_id in (select id from workhorse.job where type = ?)
			""";

	static Counts counts(JdbcTemplate jdbc) {
		return jdbc.queryForObject(COUNTS, (row, index) -> new Counts(row.getInt("aborts"), row.getInt("releases")),
				KIND);
	}

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(KIND, 1);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND, (work, job) -> {
			node.jdbc().update("insert into posting (job_id, receipt) values (?, ?)", job.jobId(), job.jobId());
			hang(Duration.ofMillis(node.jdbc().queryForObject(MILLIS_TO_HANG, Long.class, job.jobId())));
			return node.run(work, job);
		}).inTransaction());
	}

	// Ignores interrupts, like a handler that is blocked on a socket.
	private static void hang(Duration time) {
		long end = System.nanoTime() + time.toNanos();
		while (Thread.interrupted() || System.nanoTime() - end < 0) {
			LockSupport.parkNanos(end - System.nanoTime());
		}
	}

	@Override
	public void call(Caller caller) {
		if (caller.chance(50)) {
			caller.ask(KIND, Caller.fresh(KIND), (work) -> Answer
				.of(caller.queue().enqueueWithResult(KIND, work, EnqueueOptions.defaults().queue(KIND))));
		}
		else {
			caller.maintain(KIND, () -> abortAndRelease(caller.jobs()));
		}
	}

	private static void abortAndRelease(Jobs jobs) {
		jobs.completeBulk(jobs.prepareBulk(BulkAction.abort(), JobSearch.of(JobFilter.all().inQueue(KIND))).id(),
				AUDIT);
		jobs.lingeringHandlers()
			.stream()
			.filter((handler) -> handler.queue().equals(KIND))
			.forEach((handler) -> jobs.releaseLingeringHandlers(handler.jobId(), AUDIT));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(KIND);
		evidence.check("what an aborted handler wrote is gone, and its job has run again", NOT_ONCE, KIND);
	}

	record Counts(int aborts, int releases) {

		boolean areAtLeast(int each) {
			return this.aborts >= each && this.releases >= each;
		}

	}

}
