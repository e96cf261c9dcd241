package dev.workhorse.operations;

import java.util.List;

/**
 * The recurring jobs that a release has dropped, according to an {@link Issue} of the
 * kind {@code paused}. A recurring job is not among them while it is paused, or merely
 * because all workers are down. Do not implement this interface: later versions may add
 * methods.
 */
public interface UndeclaredRecurringJobs {

	/**
	 * Return the recurring jobs.
	 * @return the first 1,000 names, in order
	 */
	List<String> names();

}
