package dev.workhorse.chaos;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Operators abort transactional handlers, and release some of them. Each node has one
 * slot for these jobs, and each job has a while-unfinished key.
 */
final class AbortTraffic implements Traffic {

	static final String KIND = "aborted";

	/** While it has a row, jobs hang whatever their age. */
	static final String TABLES = "create table wanted_hang (millis bigint not null);";

	private static final Audit AUDIT = new Audit("chaos", "it hangs");

	private static final String NOT_ONCE = """
			select format('%s %s: %s postings', state, id, postings)
			from stored
			cross join lateral (select count(*) as postings from posting where job_id = stored.id) as written
			where type = ? and postings <> 1
			""";

	private static final String LOST_ATTEMPTS = """
			select format('%s: attempt %s after %s failures', id, attempt, failures)
			from stored
			join workhorse.job_outcome on job_id = id
			cross join lateral (
			  select count(*) as failures
			  from workhorse.job_event
			  where job_id = stored.id and kind in ('attempt-failed', 'lease-expired')
			) as timeline
			where stored.type = ? and attempt > failures + 1
			""";

	/**
	 * Finds handlers that began while a released, or unreleased, one ran on their node.
	 */
	private static final String SHARED_SLOTS = """
			with handler as (
			  select job_id, worker, during, claim.at as claimed_at
			  from span
			  join claim using (job_id, fence)
			  where type = ? and job_id in (select id from workhorse.job)
			)
			select format('%s began at %s, while %s ran', later.job_id, lower(later.during), earlier.job_id)
			from handler as earlier
			join handler as later using (worker)
			where earlier.claimed_at < later.claimed_at
			  and earlier.during @> lower(later.during)
			  and ? = exists (
			    select
			    from workhorse.job_event
			    where job_id = earlier.job_id
			      and kind = 'handler-released'
			      and at between earlier.claimed_at and lower(later.during)
			  )
			""";

	/** A job hangs only while it is young, so that a backlog does not prolong the run. */
	private static final String MILLIS_TO_HANG = """
			select coalesce(
			  (select millis from wanted_hang),
			  cast(1000 * extract(epoch from created_at + interval '2 seconds' - clock_timestamp()) as bigint)
			)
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

	static int startsInReleasedSlots(JdbcTemplate jdbc) {
		return jdbc.queryForList(SHARED_SLOTS, KIND, true).size();
	}

	static Counts counts(JdbcTemplate jdbc) {
		return jdbc.queryForObject(COUNTS, (row, index) -> new Counts(row.getInt("aborts"), row.getInt("releases")),
				KIND);
	}

	/**
	 * Wait for some aborts and releases. Jobs hang for longer meanwhile, because on a
	 * busy machine few are still young when an operator gets to them.
	 */
	static Counts awaitCounts(JdbcTemplate jdbc, int each) {
		jdbc.update("insert into wanted_hang values (5000)");
		Counts counts = Polling.await("aborts and releases")
			.pollInterval(Evidence.POLL_INTERVAL)
			.until(() -> counts(jdbc), (seen) -> seen.areAtLeast(each));
		jdbc.update("delete from wanted_hang");
		return counts;
	}

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(KIND, 1);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND, (work, job) -> {
			node.jdbc().update("insert into posting (job_id, receipt) values (?, ?)", job.jobId(), job.jobId());
			Instant began = Instant.now();
			hang(Duration.ofMillis(node.jdbc().queryForObject(MILLIS_TO_HANG, Long.class, job.jobId())));
			node.effects().recordSpan(work, job, began);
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
			String subject = ((caller.chance(50)) ? caller.next(KIND) : Caller.fresh(KIND)).subject();
			caller.ask(KIND, new Work(subject, 1), (work) -> Answer
				.of(caller.queue().enqueueWithResult(KIND, work, EnqueueOptions.whileUnfinished(subject).queue(KIND))));
		}
		else {
			caller.maintain(KIND, () -> abortAndRelease(caller));
		}
	}

	private static void abortAndRelease(Caller caller) {
		OperatorJobs jobs = caller.jobs();
		jobs.completeBulk(jobs.prepareBulk(BulkAction.abort(), JobSearch.of(JobFilter.all().inQueue(KIND))).id(),
				AUDIT);
		jobs.lingeringHandlers()
			.stream()
			.filter((handler) -> handler.queue().equals(KIND) && caller.chance(70))
			.forEach((handler) -> jobs.releaseLingeringHandlers(handler.jobId(), AUDIT));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(KIND);
		evidence.check("what an aborted handler wrote is gone, and its job has run again", NOT_ONCE, KIND);
		evidence.check("an abort costs no attempt", LOST_ATTEMPTS, KIND);
		evidence.check("a handler keeps its slot until it returns or is released", SHARED_SLOTS, KIND, false);
		WhileUnfinishedTraffic.checkKeys(evidence, KIND);
	}

	record Counts(int aborts, int releases) {

		boolean areAtLeast(int each) {
			return this.aborts >= each && this.releases >= each;
		}

	}

}
