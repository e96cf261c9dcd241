package dev.workhorse.autoconfigure.internal.endpoint.queue;

import java.util.Set;
import java.util.TreeSet;

import dev.workhorse.autoconfigure.internal.endpoint.route.Refusal;
import dev.workhorse.autoconfigure.internal.endpoint.route.RouteRequest;
import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.view.OperatorJobs;

/**
 * Detects actions on a misspelled queue. An unknown queue is allowed, so that you can
 * pause it before its first deployment.
 */
final class QueueNameCheck {

	private final OperatorJobs jobs;

	QueueNameCheck(OperatorJobs jobs) {
		this.jobs = jobs;
	}

	/**
	 * Read the queue name from the path of an action. Refuse an unknown name that differs
	 * from a known one only in upper and lower case, and add a warning to the response
	 * for any other unknown name.
	 */
	String checkedQueueName(RouteRequest request) {
		String queue = request.name();
		Set<String> known = new TreeSet<>();
		this.jobs.workers().forEach((node) -> known.addAll(node.queues()));
		this.jobs.pausedQueues().forEach((paused) -> known.add(paused.queue()));
		if (known.contains(queue)) {
			return queue;
		}
		QueueView view = new QueueView(this.jobs);
		known.addAll(view.countsByQueueAndState().keySet());
		if (known.contains(queue)) {
			return queue;
		}
		if (view.isCapped()) {
			request.warn("Found no nodes for queue '%s', and could not count all jobs; check its name"
				.formatted(PrintableText.of(queue)));
			return queue;
		}
		for (String other : known) {
			if (other.equalsIgnoreCase(queue)) {
				throw Refusal.of(queue, "is not a known queue. Did you mean '%s'?".formatted(other));
			}
		}
		request.warn("Found no jobs and no nodes for queue '%s'".formatted(PrintableText.of(queue)));
		return queue;
	}

}
