package dev.workhorse.internal.operations.shares;

import dev.workhorse.PrintableText;
import dev.workhorse.operations.QueuePart;

/**
 * The warnings about a paused type or key that may be misspelt. None contains the key.
 */
public final class SpellingWarnings {

	private SpellingWarnings() {
	}

	public static String unhandledInQueue(QueuePart part) {
		String jobs = (part.type() != null) ? "type '" + PrintableText.of(part.type()) + "' in " : "";
		return unhandled("%squeue '%s'".formatted(jobs, PrintableText.of(part.queue())));
	}

	static String unhandledInAllQueues(String type) {
		return unhandled("type '%s'".formatted(PrintableText.of(type)));
	}

	private static String unhandled(String jobs) {
		return "No live node runs jobs of %s. Check the spelling; the pause also covers future jobs.".formatted(jobs);
	}

	public static String keyUnusedInQueue(QueuePart part) {
		return keyUnusedIn("queue '%s'".formatted(PrintableText.of(part.queue())));
	}

	static String keyUnusedInAllQueues() {
		return keyUnusedIn("any queue");
	}

	private static String keyUnusedIn(String place) {
		return "No unfinished job in %s has this concurrency key. Check its spelling; ".formatted(place)
				+ "the pause also covers future jobs.";
	}

}
