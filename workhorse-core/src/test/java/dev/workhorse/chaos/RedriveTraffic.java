package dev.workhorse.chaos;

import java.util.List;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.Audit;
import dev.workhorse.testsupport.TestSeed;

/**
 * Jobs that often end as dead letters, and somebody who runs all dead letters again.
 */
final class RedriveTraffic implements Traffic {

	private static final String KIND = "fragile";

	private static final String SEVERAL_TIMES = """
			select format('%s: %s', redrive_of, array_agg(id))
			from stored
			where redrive_of is not null
			group by redrive_of
			having count(*) > 1
			""";

	private static final String NO_DEAD_LETTER = """
			select format('%s %s, which was %s', dead.type, dead.id, dead.state)
			from stored as redriven
			join stored as dead on dead.id = redriven.redrive_of
			where dead.state <> 'failed'
			""";

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND, (payload, job) -> {
			Object run = node.run(payload, job);
			if (TestSeed.shared().nextBoolean()) {
				throw new PermanentFailureException("broken for good");
			}
			return run;
		}));
	}

	@Override
	public void call(Caller caller) {
		if (caller.chance(70)) {
			caller.ask(KIND, Caller.fresh(KIND),
					(work) -> Answer.of(caller.queue().enqueueWithResult(KIND, work, EnqueueOptions.defaults())));
		}
		else {
			caller.maintain(KIND, () -> caller.jobs()
				.redriveAll(DeadLetterFilter.all().inQueue("default"), "chaos", new Audit("chaos", "bad luck"), false));
		}
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequestsThatMayFail(KIND);
		evidence.check("a dead letter is run again once", SEVERAL_TIMES);
		evidence.check("only dead letters are run again", NO_DEAD_LETTER);
	}

}
