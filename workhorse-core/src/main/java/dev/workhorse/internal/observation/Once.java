package dev.workhorse.internal.observation;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets a caller log a message only once per name, such as once per job type, by
 * remembering the names that it has seen.
 */
public final class Once {

	/**
	 * The max number of remembered names, which is limited because names may come from
	 * requests. The once-per-name message is not logged for further names.
	 */
	private static final int MAX_NAMES = 1_000;

	private final Set<String> names = ConcurrentHashMap.newKeySet();

	/**
	 * Remember a name, and return whether it is new. Always returns {@code false} once
	 * the max number of names is remembered.
	 */
	public boolean isFirst(String name) {
		return !this.names.contains(name) && this.names.size() < MAX_NAMES && this.names.add(name);
	}

}
