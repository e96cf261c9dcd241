package dev.workhorse.internal.observation;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the names for which advice has been logged, so that the advice is logged once
 * per name.
 */
public final class Once {

	/**
	 * The max number of remembered names, because names may come from requests. Further
	 * names get no advice.
	 */
	private static final int MAX_NAMES = 1_000;

	private final Set<String> names = ConcurrentHashMap.newKeySet();

	public boolean isFirst(String name) {
		return !this.names.contains(name) && this.names.size() < MAX_NAMES && this.names.add(name);
	}

}
