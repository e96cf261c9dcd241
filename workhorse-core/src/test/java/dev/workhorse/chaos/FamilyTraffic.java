package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;

/**
 * Parents that go in durable steps and have children, and are invoked anew meanwhile.
 */
final class FamilyTraffic implements Traffic {

	private static final String PARENT = "parent";

	private static final String CHILD = "child";

	private static final String SEVERAL_VALUES = """
			select format('%s: %s', parent_id, array_agg(version))
			from stored
			where type = ?
			group by parent_id
			having count(distinct version) > 1 or count(*) > 2
			""";

	private static final String CHILDREN_LEFT_BEHIND = """
			select format('%s of %s: %s', child.id, parent.id, child.state)
			from stored as parent
			join stored as child on child.parent_id = parent.id
			where parent.type = ?
			  and child.state is distinct from 'succeeded'
			  and not (parent.state = 'superseded' and child.state = 'cancelled')
			""";

	private static final String PARENTS_TOO_EARLY = """
			select format('%s', parent.id)
			from stored as parent
			where parent.type = ?
			  and parent.state = 'succeeded'
			  and 2 <> (
			    select count(*)
			    from stored as child
			    where child.parent_id = parent.id and child.finished_at <= parent.finished_at
			  )
			""";

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(CHILD), node.handler(PARENT, (payload, job) -> raise(node, payload, job)));
	}

	private static UUID raise(Node node, Work work, JobContext job) {
		int drawn = job.checkpoint("draw", Integer.class, () -> ThreadLocalRandom.current().nextInt());
		Work task = new Work(work.subject(), drawn);
		ChildOptions options = ChildOptions.defaults().cancelWithParent();
		job.invokeChild("left", CHILD, task, options);
		UUID run = node.run(work, job);
		job.sleep("nap", Duration.ofMillis(50));
		job.invokeChild("right", CHILD, task, options);
		job.awaitAll(List.of("left", "right"), UUID.class);
		return run;
	}

	@Override
	public void call(Caller caller) {
		for (int i = 0; i < 3; i++) {
			caller.ask(PARENT, caller.next(PARENT), (work) -> Answer
				.of(caller.conductor().invokeWithResult(PARENT, work, InvokeOptions.dedupeKey(work.subject()))));
			caller.pause(100);
		}
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(PARENT);
		evidence.checkLastRequestWins(PARENT);
		evidence.checkOneAtATime(PARENT);
		evidence.check("a checkpoint has one value, and a child is started once for each name", SEVERAL_VALUES, CHILD);
		evidence.check("children succeed, or are cancelled with their parent", CHILDREN_LEFT_BEHIND, PARENT);
		evidence.check("a parent waits for its children", PARENTS_TOO_EARLY, PARENT);
	}

}
