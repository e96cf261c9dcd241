package dev.workhorse.autoconfigure.actuate;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

import dev.workhorse.PrintableText;
import dev.workhorse.operations.Jobs;

/**
 * Detects actions on a misspelled queue. An unknown queue is allowed, so that you can
 * pause it before its first deployment.
 */
final class QueueNames {

	private final Supplier<Jobs> jobs;

	QueueNames(Supplier<Jobs> jobs) {
		this.jobs = jobs;
	}

	/**
	 * Refuse an unknown name that differs from a known one only in case.
	 * @return a warning for any other unknown name
	 */
	Optional<String> check(String queue) {
		Jobs jobs = this.jobs.get();
		Set<String> known = new TreeSet<>();
		jobs.workers().forEach((node) -> known.addAll(node.queues()));
		jobs.pausedQueues().forEach((paused) -> known.add(paused.queue()));
		if (!known.contains(queue)) {
			jobs.countLive().forEach((count) -> known.add(count.queue()));
		}
		if (known.contains(queue)) {
			return Optional.empty();
		}
		for (String other : known) {
			if (other.equalsIgnoreCase(queue)) {
				throw Refusal.of(queue, "is not a known queue. Did you mean '%s'?".formatted(other));
			}
		}
		return Optional.of("Found no jobs and no nodes for queue '%s'".formatted(PrintableText.of(queue)));
	}

}
