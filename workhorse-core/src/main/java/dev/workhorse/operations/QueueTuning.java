package dev.workhorse.operations;

import java.time.Instant;
import java.util.List;

/**
 * The configured limits of a queue and their override. Do not implement this interface:
 * later versions may add methods.
 */
public interface QueueTuning {

	/**
	 * The configuration of the live node that started last.
	 * @return the limits; none is set if no live node reports any for this queue
	 */
	QueueLimits configured();

	/**
	 * Whether that node runs the jobs of each concurrency key in order.
	 * @return true for an ordered queue
	 */
	boolean isOrdered();

	/**
	 * The limits that an operator has set.
	 * @return the limits; none is set if there is no override
	 */
	QueueLimits override();

	/**
	 * The limits in force.
	 * @return the override, completed by the configuration
	 */
	QueueLimits effective();

	/**
	 * The last 20 overrides and resets, newest first.
	 * @return the changes
	 */
	List<Change> changes();

	/**
	 * An override or a reset.
	 */
	interface Change {

		/**
		 * When the change was made.
		 * @return the time
		 */
		Instant at();

		/**
		 * Return the author and the reason of the change.
		 * @return the audit entry
		 */
		Audit audit();

		/**
		 * The new override.
		 * @return the limits; none is set for a reset
		 */
		QueueLimits limits();

	}

}
