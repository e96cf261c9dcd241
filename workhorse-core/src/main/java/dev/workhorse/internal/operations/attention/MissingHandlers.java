package dev.workhorse.internal.operations.attention;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.workhorse.internal.view.UnhandledType;
import dev.workhorse.internal.view.WorkerNode;
import dev.workhorse.operations.DeclaredSubscription;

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
	 * How many characters have to be inserted, removed, replaced or swapped with their
	 * neighbour to make one name the other.
	 */
	private static int editDistance(String from, String to) {
		int[][] edits = new int[from.length() + 1][to.length() + 1];
		for (int i = 0; i <= from.length(); i++) {
			for (int j = 0; j <= to.length(); j++) {
				if (i == 0 || j == 0) {
					edits[i][j] = i + j;
					continue;
				}
				int replaced = edits[i - 1][j - 1] + ((from.charAt(i - 1) != to.charAt(j - 1)) ? 1 : 0);
				edits[i][j] = Math.min(replaced, 1 + Math.min(edits[i - 1][j], edits[i][j - 1]));
				if (i > 1 && j > 1 && from.charAt(i - 1) == to.charAt(j - 2)
						&& from.charAt(i - 2) == to.charAt(j - 1)) {
					edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
				}
			}
		}
		return edits[from.length()][to.length()];
	}

}
