package dev.workhorse.autoconfigure.internal;

import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits the number of distinct values of a metrics tag. An application may generate any
 * number of queue, type or event names, so all names after the first 200 share the value
 * {@code other}, and the number of time series stays bounded.
 */
public final class BoundedTagValues {

	/** The tag value for all names over the limit. */
	public static final String OTHER = "other";

	private static final int MAX_NAMES = 200;

	private final Set<String> names = ConcurrentHashMap.newKeySet();

	/**
	 * Create an instance that knows no names yet.
	 */
	public BoundedTagValues() {
	}

	/**
	 * Register names that always get their own tag value, even if that exceeds the limit.
	 * @param names the names
	 */
	public void addAll(Collection<String> names) {
		this.names.addAll(names);
	}

	/**
	 * Return the tag value for a name, and register the name if the limit allows.
	 * @param name the name
	 * @return the name, or {@link #OTHER}
	 */
	public String tagValueFor(String name) {
		if (this.names.size() < MAX_NAMES) {
			this.names.add(name);
		}
		return (this.names.contains(name)) ? name : OTHER;
	}

}
