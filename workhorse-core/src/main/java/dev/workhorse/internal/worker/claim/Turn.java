package dev.workhorse.internal.worker.claim;

/**
 * How far a node has come in going from key to key of a queue. Each priority has two
 * rounds: from the first key on, and from the beginning up to the first key.
 *
 * @param firstKey the key behind which each priority begins
 * @param rank the priority, negated
 * @param round 1 or 2
 * @param key the last key that was looked at
 */
record Turn(String firstKey, int rank, int round, String key) {

	/** Sorts before every concurrency key, since none is empty. */
	static final String BEFORE_ALL_KEYS = "";

	static final Turn FIRST = behind(BEFORE_ALL_KEYS);

	static Turn behind(String firstKey) {
		return new Turn(firstKey, Short.MIN_VALUE, 2, BEFORE_ALL_KEYS);
	}

}
