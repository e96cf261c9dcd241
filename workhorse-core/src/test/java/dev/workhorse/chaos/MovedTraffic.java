package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueResult;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Jobs that an operator moves at about their due time, and whose requests are then
 * repeated. They go to the queue of {@link OwnLimitsTraffic}, whose limits count them.
 */
final class MovedTraffic implements Traffic {

	private static final String KIND = "moved";

	private static final Audit AUDIT = new Audit("ada", "Chaos");

	private static final String SEVERAL_JOBS = """
			select format('%s: %s', subject, array_agg(id)) from stored where type = ? group by subject having count(*) > 1
			""";

	/** The claims of the default queue are not logged. */
	private static final String RAN_ELSEWHERE = """
			select format('%s ran with fence %s', job_id, max(fence))
			from effect
			where type = ? and exists (select from workhorse.job_event where job_id = effect.job_id and kind = 'moved')
			group by job_id
			having max(fence) not in (select fence from claim where job_id = effect.job_id)
			""";

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(OwnLimitsTraffic.handler(node, KIND));
	}

	@Override
	public void call(Caller caller) {
		Work work = Caller.fresh(KIND);
		EnqueueOptions options = EnqueueOptions.idempotencyKey(work.subject())
			.concurrencyKey(OwnLimitsTraffic.key(caller))
			.delay(Duration.ofMillis(50));
		caller.ask(KIND, work, (asked) -> {
			EnqueueResult result = caller.queue().enqueueWithResult(KIND, asked, options);
			if (caller.chance(30)) {
				caller.jobs().changePriority(result.jobId(), 1, AUDIT);
			}
			if (caller.chance(30)) {
				caller.jobs().move(result.jobId(), OwnLimitsTraffic.KIND, AUDIT);
			}
			return Answer.of(result);
		});
		if (caller.chance(30)) {
			caller.maintain(KIND, () -> moveAll(caller));
		}
		caller.ask(KIND, work, (asked) -> Answer.of(caller.queue().enqueueWithResult(KIND, asked, options)));
	}

	private static void moveAll(Caller caller) {
		JobSearch search = JobSearch.of(JobFilter.all().inQueue("default").ofType(KIND));
		caller.jobs().completeBulk(caller.count(BulkAction.moveTo(OwnLimitsTraffic.KIND), search).id(), AUDIT);
	}

	@Override
	public Map<String, Integer> situations(JdbcTemplate jdbc, Requests requests) {
		return Map.of("moved job",
				jdbc.queryForObject("select count(*) from workhorse.job_event where kind = 'moved'", Integer.class));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(KIND);
		evidence.check("a moved job keeps its idempotency key", SEVERAL_JOBS, KIND);
		evidence.check("a moved job ends in its new queue", RAN_ELSEWHERE, KIND);
	}

}
