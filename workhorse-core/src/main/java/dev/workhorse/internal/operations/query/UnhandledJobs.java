package dev.workhorse.internal.operations.query;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import dev.workhorse.PrintableText;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.UnhandledType;
import dev.workhorse.operations.WorkerNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of due jobs that no live node would take, once for each queue and type. The name
 * may be misspelled, so the warning suggests the closest one that a node knows.
 */
public final class UnhandledJobs implements Runnable {

	private static final Logger logger = LoggerFactory.getLogger(UnhandledJobs.class);

	private final Jobs jobs;

	/** The jobs that were unhandled at the last check. */
	private Set<List<String>> warned = Set.of();

	public UnhandledJobs(Jobs jobs) {
		this.jobs = jobs;
	}

	@Override
	public void run() {
		Set<List<String>> found = new HashSet<>();
		for (UnhandledType unhandled : this.jobs.unhandledTypes()) {
			List<String> name = List.of(unhandled.queue(), unhandled.type());
			found.add(name);
			if (!this.warned.contains(name)) {
				logger.warn("{}", PrintableText.of(warning(unhandled.queue(), unhandled.type())));
			}
		}
		this.warned = found;
	}

	private String warning(String queue, String type) {
		List<WorkerNode> live = this.jobs.workers().stream().filter(WorkerNode::alive).toList();
		List<WorkerNode> handling = live.stream().filter((node) -> node.types().contains(type)).toList();
		if (handling.isEmpty()) {
			return "No live node handles job type '%s', which is due in queue '%s'; %s".formatted(type, queue,
					hint(type, live.stream().map(WorkerNode::types), "add a handler for it"));
		}
		return "No live node that handles job type '%s' works on queue '%s', where it is due; %s".formatted(type, queue,
				hint(queue, handling.stream().map(WorkerNode::queues), "add the queue to workhorse.worker.queues"));
	}

	private static String hint(String name, Stream<List<String>> known, String otherwise) {
		return known.flatMap(List::stream)
			.min(Comparator.comparingInt((other) -> distance(name, other)))
			.filter((nearest) -> distance(name, nearest) <= (name.length() + 3) / 4)
			.map("did you mean '%s'?"::formatted)
			.orElse(otherwise);
	}

	/**
	 * How many characters have to be inserted, removed or replaced to make one name the
	 * other.
	 */
	private static int distance(String from, String to) {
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
