package dev.workhorse.autoconfigure.internal.golive;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import dev.workhorse.internal.setup.NodeSetup;

/**
 * All live nodes keep finished jobs for the same time.
 */
final class RetentionCheck extends Check {

	RetentionCheck() {
		super("retention", "See that all nodes have the same workhorse.retention.* properties.");
	}

	@Override
	Finding run(Facts facts) {
		List<NodeSetup.Retention> nodes = facts.liveNodes().stream().map(NodeSetup::retentionMs).toList();
		List<Finding> open = Stream
			.of(compare(nodes, "succeeded", NodeSetup.Retention::succeeded),
					compare(nodes, "failed", NodeSetup.Retention::failed),
					compare(nodes, "cancelled", NodeSetup.Retention::cancelled))
			.flatMap(Optional::stream)
			.toList();
		return Finding.allOf(open, "All live nodes keep jobs for the same time.");
	}

	// The fix names the longest time, so that following it removes no job.
	private static Optional<Finding> compare(List<NodeSetup.Retention> nodes, String state,
			ToLongFunction<NodeSetup.Retention> millis) {
		long[] times = nodes.stream().mapToLong(millis).distinct().sorted().toArray();
		if (times.length < 2) {
			return Optional.empty();
		}
		String longest = format(times[times.length - 1]);
		return Optional.of(
				Finding.open(
						"Nodes keep %s jobs for %s to %s, and the shortest time wins.".formatted(state,
								format(times[0]), longest),
						Fix.of("Set %s on all nodes.", "workhorse.retention." + state + "=" + longest)));
	}

	private static String format(long millis) {
		Duration time = Duration.ofMillis(millis);
		return (time.equals(Duration.ofDays(time.toDays()))) ? time.toDays() + "d" : time.toString();
	}

}
