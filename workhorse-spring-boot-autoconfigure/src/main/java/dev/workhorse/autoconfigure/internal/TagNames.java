package dev.workhorse.autoconfigure.internal;

import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Names that become tags. An application may make them up, so all that come after the
 * first 200 share one tag, and the number of series stays bounded.
 */
public final class TagNames {

	/** The tag of all names over the limit. */
	public static final String OTHER = "other";

	private static final int MAX_NAMES = 200;

	private final Set<String> names = ConcurrentHashMap.newKeySet();

	/**
	 * Start without names.
	 */
	public TagNames() {
	}

	/**
	 * Let names be tags, however many there are.
	 * @param names the names
	 */
	public void addAll(Collection<String> names) {
		this.names.addAll(names);
	}

	/**
	 * Find the tag for a name.
	 * @param name the name
	 * @return the name, or {@link #OTHER}
	 */
	public String tag(String name) {
		if (this.names.size() < MAX_NAMES) {
			this.names.add(name);
		}
		return (this.names.contains(name)) ? name : OTHER;
	}

}
