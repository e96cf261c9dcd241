package dev.workhorse.racing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.EnqueueResult;
import dev.workhorse.racing.Change.Kind;
import dev.workhorse.workflow.GroupProgress;
import dev.workhorse.workflow.LinkedJob;

/**
 * Groups and their counts. {@link Dependents} checks when their callbacks run.
 */
final class Groups implements Feature {

	private static final String COUNTS = "A group's progress counts its members";

	private final Map<Request, GroupProgress> progress = new HashMap<>();

	@Override
	public List<Move> moves() {
		return List.of(new Move("enqueueGroup", 3, Groups::enqueue));
	}

	private static void enqueue(Caller caller) {
		List<Request> requests = caller.requests(1 + caller.size());
		Request callback = requests.get(0);
		callback.members = requests.subList(1, requests.size());
		Call call = caller.call("enqueueGroup", callback.members.size() + " members", (node) -> node.workflows()
			.enqueueGroup(callback.toEnqueue(), callback.members.stream().map(Request::toEnqueue).toList()));
		if (call.committed && call.result instanceof EnqueueResult group) {
			List<UUID> ids = caller.node().workflows().prerequisites(group.jobId()).map(LinkedJob::jobId).toList();
			// A callback that was purged at once no longer names its members.
			for (int i = 0; ids.size() == callback.members.size() && i < ids.size(); i++) {
				callback.members.get(i).index = i;
				caller.round.history.add(callback.members.get(i), call, ids.get(i), group.outcome());
			}
			caller.round.history.add(callback, call, group.jobId(), group.outcome());
		}
	}

	@Override
	public void finish(Caller caller) {
		for (Request request : caller.round.history.requests()) {
			if (!request.members.isEmpty() && caller.node().jobs().find(request.job).isPresent()) {
				this.progress.put(request, caller.node().workflows().progress(request.job));
			}
		}
	}

	@Override
	public void check(History history, Verdict verdict) {
		this.progress.forEach((callback, counts) -> {
			long untouched = callback.members.stream()
				.filter((member) -> history.has(member.job, Kind.SUCCEEDED) && !history.has(member.job, Kind.RETRIED))
				.count();
			int ended = counts.succeeded() + counts.failed() + counts.cancelled() + counts.removed();
			verdict.require(counts.total() == callback.members.size() && ended == counts.total()
					&& counts.succeeded() >= untouched, COUNTS, counts, callback.job);
		});
	}

	@Override
	public List<String> expected() {
		return List.of(COUNTS);
	}

}
