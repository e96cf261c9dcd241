package dev.workhorse.internal.observation;

/**
 * Reduces the many outcomes of enqueue requests to the three categories that statistics
 * and charts show.
 */
public enum RequestEffect {

	/** The request created a job. */
	ACCEPTED,

	/** The request got an existing job, or was throttled. */
	REPEATED,

	/** The caller got an exception. */
	REFUSED;

	/**
	 * Classify an outcome by its label. The parameter is not an enum, because stored
	 * counts may come from a newer release.
	 */
	public static RequestEffect of(String outcome) {
		return switch (outcome) {
			case "accepted", "created", "superseded" -> ACCEPTED;
			case "conflict", "non-replaceable" -> REFUSED;
			default -> REPEATED;
		};
	}

}
