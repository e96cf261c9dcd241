package dev.workhorse.internal.operations.attention;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.workhorse.operations.DeclaredSubscription;
import dev.workhorse.operations.UnhandledType;
import dev.workhorse.operations.WorkerNode;

/**
 * Says what to do about due jobs that no live node would take. A name may be misspelled,
 * so the advice suggests the closest name that a node knows.
 */
final class MissingHandlers {

	private final List<WorkerNode> liveNodes;

	private final MissingSubscribers subscribers;

	MissingHandlers(List<WorkerNode> nodes, List<DeclaredSubscription> subscriptions) {
		this.subscribers = new MissingSubscribers(subscriptions);
		this.liveNodes = nodes.stream().filter(WorkerNode::alive).toList();
	}

	String summary(UnhandledType unhandled) {
		String type = unhandled.type();
		return (nodesHandling(type).isEmpty()) ? "No handler for " + type : "The queue of " + type + " is not served";
	}

	Advice nextStep(UnhandledType unhandled) {
		if (this.liveNodes.isEmpty()) {
			return NextStep.NO_WORKER.advice();
		}
		String type = unhandled.type();
		List<WorkerNode> handling = nodesHandling(type);
		if (handling.isEmpty()) {
			return this.subscribers.nextStep(type)
				.or(() -> closestKnownName(type, this.liveNodes.stream().map(WorkerNode::types))
					.map(NextStep.MISSPELT_TYPE::advice))
				.orElse(NextStep.NO_HANDLER.advice());
		}
		String queue = unhandled.queue();
		if (handling.stream().allMatch((node) -> node.queues().isEmpty())) {
			return NextStep.UNSERVED_QUEUE.advice(queue);
		}
		return closestKnownName(queue, handling.stream().map(WorkerNode::queues))
			.map((similar) -> NextStep.MISSPELT_QUEUE.advice(queue, similar).movingTo(similar))
			.orElse(NextStep.MOVABLE_UNSERVED.advice(queue));
	}

	private List<WorkerNode> nodesHandling(String type) {
		return this.liveNodes.stream().filter((node) -> node.types().contains(type)).toList();
	}

	private static Optional<String> closestKnownName(String name, Stream<List<String>> known) {
		return known.flatMap(List::stream)
			.min(Comparator.comparingInt((other) -> editDistance(name, other)))
			.filter((nearest) -> editDistance(name, nearest) <= (name.length() + 3) / 4);
	}

	/**
	 * How many characters have to be inserted, removed or replaced to make one name the
	 * other.
	 */
	private static int editDistance(String from, String to) {
		int[] row = new int[to.length() + 1];
		for (int j = 0; j <= to.length(); j++) {
			row[j] = j;
		}
		for (int i = 1; i <= from.length(); i++) {
			int diagonal = row[0];
			row[0] = i;
			for (int j = 1; j <= to.length(); j++) {
				int replaced = diagonal + ((from.charAt(i - 1) != to.charAt(j - 1)) ? 1 : 0);
				diagonal = row[j];
				row[j] = Math.min(replaced, 1 + Math.min(diagonal, row[j - 1]));
			}
		}
		return row[to.length()];
	}

}
