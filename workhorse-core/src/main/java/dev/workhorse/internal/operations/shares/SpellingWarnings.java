package dev.workhorse.internal.operations.shares;

import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.operations.QueuePart;

/**
 * The warnings of a pause whose type or key may be misspelt. None contains the key. The
 * page leaves them out for a single queue while it pauses a key in several.
 */
public final class SpellingWarnings {

	private SpellingWarnings() {
	}

	public static String unhandled(QueuePart part) {
		String ofType = (part.type() != null) ? "type '" + PrintableText.of(part.type()) + "' in " : "";
		return "No live node runs jobs of %squeue '%s'. Check the spelling; the pause also covers future jobs."
			.formatted(ofType, PrintableText.of(part.queue()));
	}

	public static String keyWithoutJobs(QueuePart part) {
		return "No unfinished job in queue '%s' has this concurrency key. Check its spelling; "
			.formatted(PrintableText.of(part.queue())) + "the pause also covers future jobs.";
	}

}
