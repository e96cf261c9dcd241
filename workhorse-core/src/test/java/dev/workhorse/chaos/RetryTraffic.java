package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.view.DeadLetter;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.TestSeed;

/**
 * Workflows that fail after a checkpoint, by themselves or through a transactional child,
 * and operators who retry them in place.
 */
final class RetryTraffic implements Traffic {

	private static final String KIND = "retried";

	private static final String CHILD = "retried-child";

	private static final String RETRY = "retry";

	/** The version of a workflow that has no child. */
	private static final int CHILDLESS = 1;

	private static final Audit AUDIT = new Audit("chaos", "bad luck");

	private static final DeadLetterFilter LETTERS = DeadLetterFilter.all().inQueue(KIND);

	private static final String STARTED_OVER = """
			select format('%s %s: jobs %s, values %s', type, subject, array_agg(job_id), array_agg(version))
			from effect
			where type in (?, ?)
			group by type, subject
			having count(distinct job_id) > 1 or count(distinct version) > 1
			""";

	private static final String NOT_POSTED_ONCE = """
			select format('%s %s: %s postings', state, id, count(job_id))
			from stored
			left join posting on job_id = id
			where type = ?
			group by id, state
			having count(job_id) <> case state when 'succeeded' then 1 else 0 end
			""";

	private static final String WRONG_ANSWER = """
			select format('%s of %s, %s: %s', request.subject, answer, style, outcome)
			from request
			join stored on stored.id = answer
			where request.kind = ?
			  and (lasting and outcome = 'retried') <> exists (
			    select
			    from workhorse.job_event
			    join claim using (job_id)
			    where job_id = answer and details ->> 'reason' = request.subject and claim.at > job_event.at
			  )
			""";

	/** A member of a family may also be revived along with another. */
	private static final String RETRIED_TWICE = """
			select format('%s for %s', job_id, details ->> 'request')
			from workhorse.job_event
			join stored on stored.id = job_id
			where kind = 'retried' and type = ? and version = ?
			group by job_id, details ->> 'request'
			having count(*) > 1
			""";

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(KIND, 2);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND, (work, job) -> runWorkflow(node, work, job)),
				node.handler(CHILD, (work, job) -> {
					// each rollback and retry must find the same value
					int drawn = job.effect("draw", Integer.class, () -> ThreadLocalRandom.current().nextInt());
					UUID run = node.runFor(Duration.ZERO, new Work(work.subject(), drawn), job);
					node.jdbc().update("insert into posting (job_id, receipt) values (?, ?)", job.jobId(), run);
					failHalfTheTime();
					return run;
				}).inTransaction());
	}

	private static UUID runWorkflow(Node node, Work work, JobContext job) {
		int drawn = job.checkpoint("draw", Integer.class, () -> ThreadLocalRandom.current().nextInt());
		Work task = new Work(work.subject(), drawn);
		UUID run = node.runFor(Duration.ZERO, task, job);
		if (work.version() == CHILDLESS) {
			failHalfTheTime();
		}
		else {
			job.invokeChild("post", CHILD, task, ChildOptions.defaults().queue(KIND));
			job.awaitChild("post", UUID.class);
		}
		return run;
	}

	private static void failHalfTheTime() {
		if (TestSeed.shared().nextBoolean()) {
			throw new PermanentFailureException("needs an operator");
		}
	}

	@Override
	public void call(Caller caller) {
		if (caller.chance(60)) {
			EnqueueOptions options = EnqueueOptions.defaults().queue(KIND).maxAttempts(2);
			caller.ask(KIND, new Work(Caller.fresh(KIND).subject(), CHILDLESS + caller.random().nextInt(2)),
					(work) -> Answer.of(caller.queue().enqueueWithResult(KIND, work, options)));
		}
		else if (caller.chance(25)) {
			caller.maintain(RETRY, () -> caller.jobs().retryAll(LETTERS, "all", AUDIT, false));
		}
		else {
			caller.maintain(RETRY, () -> {
				for (DeadLetter letter : caller.jobs().deadLetters(LETTERS, null, 2).items()) {
					caller.ask(RETRY, Caller.fresh(RETRY), (work) -> retry(caller, letter.id(), work.subject()));
				}
			});
		}
	}

	private static Answer retry(Caller caller, UUID job, String requestId) {
		try {
			// the request id is stored as a hash, so the reason names it
			caller.jobs().retry(job, requestId, new Audit("chaos", requestId));
			return new Answer(job, "retried");
		}
		catch (NotADeadLetterException ex) {
			// another operator was faster
			return new Answer(job, "refused");
		}
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequestsThatMayFail(KIND);
		evidence.check("a retry keeps the job, its checkpoint, its effect and its child", STARTED_OVER, KIND, CHILD);
		evidence.check("a retried transactional child writes once", NOT_POSTED_ONCE, CHILD);
		evidence.check("a job runs again if and only if its retry was committed", WRONG_ANSWER, RETRY);
		evidence.check("one request retries a job once", RETRIED_TWICE, KIND, CHILDLESS);
	}

}
