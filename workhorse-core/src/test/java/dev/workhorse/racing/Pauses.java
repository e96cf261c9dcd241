package dev.workhorse.racing;

import java.util.List;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.PausedQueue;
import dev.workhorse.racing.Change.Kind;
import dev.workhorse.racing.Feature.Move;

/**
 * Paused queues, in which no job is claimed.
 */
final class Pauses implements Feature {

	private static final String RULE = "No job of a paused queue is claimed";

	@Override
	public List<Move> moves() {
		return List.of(new Move("pause", 1, (caller) -> {
			String queue = caller.pick(Round.QUEUES);
			caller.call("pause", queue, (node) -> node.jobs().pause(queue, Caller.AUDIT));
		}), new Move("resume", 2, (caller) -> resume(caller, caller.pick(Round.QUEUES))));
	}

	private static void resume(Caller caller, String queue) {
		caller.call("resume", queue, (node) -> node.jobs().resume(queue));
	}

	@Override
	public void unblock(Caller caller) {
		Internals.of(caller.node())
			.jobs()
			.pausedQueues()
			.stream()
			.map(PausedQueue::queue)
			.filter(Round.QUEUES::contains)
			.forEach((queue) -> resume(caller, queue));
	}

	@Override
	public void check(History history, Verdict verdict) {
		for (Call pause : history.calls("pause")) {
			long resumed = history.calls("resume")
				.stream()
				.filter((resume) -> resume.arguments.equals(pause.arguments) && resume.end > pause.start)
				.mapToLong((resume) -> resume.start)
				.min()
				.orElse(Time.NEVER);
			for (Change claim : history
				.changes((change) -> change.is(Kind.RUNNING) && change.transactionStart() > pause.end)) {
				if (history.requests(claim.job())
					.stream()
					.anyMatch((request) -> request.queue.equals(pause.arguments))) {
					verdict.require(claim.at() > resumed, RULE, pause, claim.job());
				}
			}
		}
	}

	@Override
	public List<String> expected() {
		return List.of(RULE);
	}

}
