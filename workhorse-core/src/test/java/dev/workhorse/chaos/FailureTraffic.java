package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobType;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.testsupport.TestSeed;

/**
 * Jobs that fail in the queue of their type, and a transactional failure handler.
 */
final class FailureTraffic implements Traffic {

	private static final String KIND = "compensated";

	private static final String NOT_ONE_FAILURE_JOB = """
			select format('%s %s: %s failure jobs', stored.state, stored.id, count(failure.id))
			from stored
			left join workhorse.job as failure on failure.options ->> 'failureOf' = cast(stored.id as text)
			where stored.type = ?
			group by stored.id, stored.state
			having count(failure.id) <> case stored.state when 'failed' then 1 else 0 end
			""";

	private static final String NOT_COMPENSATED_ONCE = """
			select format('%s: failure job %s, %s postings, compensated at %s', failure.job_id, stored.state, postings, compensated_at)
			from workhorse.job_failure as failure
			join stored on stored.id = failure.failure_job_id
			cross join lateral (select count(*) as postings from posting where posting.job_id = failure.job_id) as effects
			where starts_with(stored.type, ?)
			  and (postings, compensated_at is not null) <> (cast(stored.state = 'succeeded' as integer), stored.state = 'succeeded')
			""";

	private static final String IN_ANOTHER_QUEUE = """
			select format('%s in %s', id, queue) from workhorse.job where starts_with(type, ?) and queue <> 'charges'
			""";

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(HandlerDefinition.of(Charge.class, (charge, job) -> {
			UUID run = node.runFor(Duration.ZERO, new Work(charge.subject(), charge.version()), job);
			if (TestSeed.shared().nextBoolean()) {
				throw new PermanentFailureException("declined");
			}
			return run;
		}), node.handler(KIND, (work, job) -> {
			JobFailure failure = Objects.requireNonNull(job.failure());
			failure.compensated();
			node.jdbc().update("insert into posting (job_id, receipt) values (?, ?)", failure.jobId(), job.jobId());
			return node.runFor(Duration.ZERO, work, job);
		}).inTransaction().asFailureHandler());
	}

	@Override
	public void call(Caller caller) {
		EnqueueOptions options = EnqueueOptions.defaults().maxAttempts(1);
		caller.ask(KIND, Caller.fresh(KIND), (work) -> Answer
			.of(caller.queue().enqueueWithResult(KIND, new Charge(work.subject(), work.version()), options)));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequestsThatMayFail(KIND);
		evidence.check("a dead letter has one failure job, and no other job has", NOT_ONE_FAILURE_JOB, KIND);
		evidence.check("a transactional failure handler compensates once", NOT_COMPENSATED_ONCE, KIND);
		evidence.check("jobs and failure jobs are in the queue of their type", IN_ANOTHER_QUEUE, KIND);
	}

	@JobType(value = KIND, queue = "charges")
	record Charge(String subject, int version) {
	}

}
