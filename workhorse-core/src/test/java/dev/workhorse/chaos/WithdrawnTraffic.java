package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;

import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;

/**
 * Work that is planned, moved, and then cancelled by its key.
 */
final class WithdrawnTraffic implements Traffic {

	private static final String KIND = "withdrawn";

	private static final String CANCEL = "withdrawal";

	private static final String NOT_CANCELLED = """
			select subject
			from request
			where kind = ? and lasting and outcome = 'cancelled'
			  and not exists (select from stored where stored.subject = request.subject and state = 'cancelled')
			""";

	private static final String CANCELLED_UNASKED = """
			select subject
			from stored
			where type = ? and state = 'cancelled'
			  and not exists (select from request where request.subject = stored.subject and kind = ? and lasting)
			""";

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND));
	}

	@Override
	public void call(Caller caller) {
		String subject = Caller.fresh(KIND).subject();
		InvokeOptions.Schedulable key = InvokeOptions.latest(subject);
		Conductor conductor = caller.conductor();
		caller.ask(KIND, new Work(subject, 1), (work) -> Answer.of(conductor.invokeWithResult(KIND, work, key)));
		caller.pause(50);
		caller.ask(KIND, new Work(subject, 2),
				(work) -> Answer.of(conductor.invokeWithResult(KIND, work, key.delay(Duration.ofMillis(500)))));
		caller.ask(CANCEL, new Work(subject, 3),
				(work) -> new Answer(null, conductor.cancel(KIND, key, new Audit("ada", "Called off")).label()));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequestsThatMayFail(KIND);
		evidence.check("an acknowledged cancel by key lasts", NOT_CANCELLED, CANCEL);
		evidence.check("a cancel by key that was rolled back changes nothing", CANCELLED_UNASKED, KIND, CANCEL);
	}

}
