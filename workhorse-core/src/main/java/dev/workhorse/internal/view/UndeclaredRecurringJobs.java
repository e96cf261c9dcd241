package dev.workhorse.internal.view;

import java.util.List;

import dev.workhorse.operations.Issue;

/**
 * The recurring jobs that the deployed code no longer declares, as reported by an
 * {@link Issue} of the kind {@code paused}. A recurring job is not among them while it is
 * paused, or merely because all workers are down. Do not implement this interface: later
 * versions may add methods.
 */
public interface UndeclaredRecurringJobs {

	/**
	 * Return the names of the recurring jobs that are no longer declared.
	 * @return the first 1,000 names, in order
	 */
	List<String> names();

}
