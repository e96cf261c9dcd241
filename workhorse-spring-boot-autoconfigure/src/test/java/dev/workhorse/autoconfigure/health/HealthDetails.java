package dev.workhorse.autoconfigure.health;

import java.util.HashMap;
import java.util.Map;

import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.runtime.Workhorse;

/**
 * Reads the health details of a node without the delay of its indicator's cache.
 */
public final class HealthDetails {

	private HealthDetails() {
	}

	public static Map<String, Object> of(Workhorse workhorse) {
		Map<String, Object> details = new HashMap<>();
		new WorkhorseHealth(workhorse, new AllIssues(workhorse)).check(details::put);
		return details;
	}

}
