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

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(KIND, 1);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND, (work, job) -> {
			node.jdbc().update("insert into posting (job_id, receipt) values (?, ?)", job.jobId(), job.jobId());
			LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
			return node.run(work, job);
		}).inTransaction());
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

}
