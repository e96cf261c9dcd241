package dev.workhorse.internal.worker.claim;

/**
 * The position of a node in its round robin over the concurrency keys of a queue. The
 * keys of each priority are visited in two parts: first the keys after {@code firstKey},
 * and then, wrapping around, the keys up to {@code firstKey}.
 *
 * @param firstKey the key after which the round robin begins in each priority
 * @param rank the current priority, negated
 * @param round the current part, 1 or 2
 * @param key the last key that was visited
 */
record RoundRobinCursor(String firstKey, int rank, int round, String key) {

	/** Sorts before every concurrency key, since none is empty. */
	static final String BEFORE_ALL_KEYS = "";

	static final RoundRobinCursor FIRST = startingAfter(BEFORE_ALL_KEYS);

	static RoundRobinCursor startingAfter(String firstKey) {
		return new RoundRobinCursor(firstKey, Short.MIN_VALUE, 2, BEFORE_ALL_KEYS);
	}

}
