package dev.workhorse.chaos;

import java.util.List;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;

/**
 * Jobs without a key, each together with what the caller's transaction writes.
 */
final class PlainTraffic implements Traffic {

	private static final String KIND = "plain";

	private static final String ONE_WITHOUT_THE_OTHER = """
			select format('%s: %s notes, %s jobs', request.subject, notes, jobs)
			from request
			cross join lateral (select count(*) as notes from note where note.subject = request.subject) as noted
			cross join lateral (select count(*) as jobs from stored where stored.subject = request.subject) as made
			where kind = ?
			  and style in ('WITHIN', 'BEFORE_COMMIT', 'SECOND_MANAGER_INSIDE')
			  and notes <> jobs
			""";

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND));
	}

	@Override
	public void call(Caller caller) {
		caller.ask(KIND, Caller.fresh(KIND),
				(work) -> caller.chance(50)
						? Answer.of(caller.queue().enqueueWithResult(KIND, work, EnqueueOptions.defaults()))
						: new Answer(caller.conductor().invoke(KIND, work), "created"));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(KIND);
		evidence.checkLastRequestWins(KIND);
		evidence.check("a job commits with the transaction that asked for it", ONE_WITHOUT_THE_OTHER, KIND);
	}

}
