package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.util.Set;

/**
 * The job types that operators may start or copy.
 *
 * @param names the types
 */
public record StartableTypes(Set<String> names) {

	/** The property that lists the types. */
	public static final String PROPERTY = "management.endpoint.workhorse.startable-types";

}
