package dev.workhorse.chaos;

import java.util.Collections;
import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.link.GroupCounts;
import dev.workhorse.workflow.GroupProgress;

/**
 * Keyed groups that all callers repeat, whose members depend on a keyed job.
 */
final class LinkedTraffic implements Traffic {

	private static final String HEAD = "head";

	private static final String MEMBER = "member";

	private static final String CALLBACK = "callback";

	private static final int MEMBERS = 3;

	private static final String INCOMPLETE_GROUPS = """
			select format('%s: %s', subject, array_agg(type || ' ' || state))
			from stored
			where type in ('member', 'callback')
			group by subject
			having count(*) filter (where type = 'callback') <> 1
			    or count(*) filter (where type = 'member') <> ?
			    or bool_or(state is distinct from 'succeeded')
			""";

	private static final String RAN_TOO_EARLY = """
			select format('%s ran before %s had ended', effect.job_id, stored.id)
			from effect
			join stored on stored.subject = effect.subject
			where effect.type = ? and stored.type = ? and effect.at < stored.finished_at
			""";

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(HEAD), node.handler(MEMBER), node.handler(CALLBACK, (work, job) -> {
			GroupProgress progress = node.workhorse().get().workflows().progress(job.jobId());
			if (!progress.equals(new GroupCounts(MEMBERS, 0, MEMBERS, 0, 0, 0))) {
				throw new PermanentFailureException("Wrong counts: " + progress);
			}
			return node.run(work, job);
		}));
	}

	@Override
	public void call(Caller caller) {
		caller.ask(CALLBACK, new Work("group-" + Caller.number() / 32, 1), (work) -> {
			UUID head = caller.queue().enqueue(HEAD, work, EnqueueOptions.idempotencyKey("head of " + work.subject()));
			EnqueueRequest member = new EnqueueRequest(MEMBER, work, EnqueueOptions.defaults().after(head));
			EnqueueRequest callback = new EnqueueRequest(CALLBACK, work, EnqueueOptions.idempotencyKey(work.subject()));
			return Answer.of(caller.workflows().enqueueGroup(callback, Collections.nCopies(MEMBERS, member)));
		});
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(CALLBACK);
		evidence.check("a keyed group has its members once, and one callback that counts them", INCOMPLETE_GROUPS,
				MEMBERS);
		evidence.check("a dependent runs after its prerequisite", RAN_TOO_EARLY, MEMBER, HEAD);
		evidence.check("a callback runs after its members", RAN_TOO_EARLY, CALLBACK, MEMBER);
	}

}
