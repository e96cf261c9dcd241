package dev.workhorse.chaos;

import java.util.List;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;

/**
 * Requests of {@code Queue} that share the unfinished job of their key.
 */
final class WhileUnfinishedTraffic implements Traffic {

	private static final String KIND = "shared";

	private static final String TWO_UNFINISHED = """
			select format('%s: %s was accepted before %s', subject, id, before)
			from (
			  select id, subject, created_at, lag(finished_at) over (partition by subject order by created_at) as before
			  from stored
			  where type = ?
			) as shared
			where created_at < before
			""";

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND));
	}

	@Override
	public void call(Caller caller) {
		Work work = new Work(KIND + caller.random().nextInt(5), 1);
		caller.ask(KIND, work, (asked) -> Answer
			.of(caller.queue().enqueueWithResult(KIND, asked, EnqueueOptions.whileUnfinished(asked.subject()))));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(KIND);
		evidence.check("a key has one unfinished job", TWO_UNFINISHED, KIND);
	}

}
