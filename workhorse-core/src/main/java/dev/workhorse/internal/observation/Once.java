package dev.workhorse.internal.observation;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers which advice has been logged, so that each is logged once.
 */
public final class Once {

	/** Names may come from requests, so further ones get no advice. */
	private static final int MAX_NAMES = 1_000;

	private final Set<String> names = ConcurrentHashMap.newKeySet();

	public boolean isFirst(String name) {
		return !this.names.contains(name) && this.names.size() < MAX_NAMES && this.names.add(name);
	}

}
