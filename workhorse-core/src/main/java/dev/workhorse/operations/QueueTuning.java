package dev.workhorse.operations;

import java.time.Instant;
import java.util.List;

/**
 * The configured limits of a queue and their override. Do not implement this interface:
 * later versions may add methods.
 */
public interface QueueTuning {

	/**
	 * The limits that are configured on the most recently started live node.
	 * @return the limits; none is set if no live node reports any for this queue
	 */
	QueueLimits configured();

	/**
	 * Whether the most recently started live node runs the jobs of each concurrency key
	 * in order.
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
	 * @return the override, with the configured values for the limits that it does not
	 * set
	 */
	QueueLimits effective();

	/**
	 * The last 20 overrides and resets, newest first.
	 * @return the changes
	 */
	List<Change> changes();

	/**
	 * One change of a queue's limits by an operator: an override or a reset.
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
		 * The limits that the operator set with this change.
		 * @return the limits; all are unset if the change removed the override
		 */
		QueueLimits limits();

	}

}
