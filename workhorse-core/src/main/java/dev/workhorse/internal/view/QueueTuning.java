package dev.workhorse.internal.view;

import java.time.Instant;
import java.util.List;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.QueueLimits;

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
	 * The last 20 times that an operator overrode or reset the queue's limits, newest
	 * first.
	 * @return the changes
	 */
	List<Change> changes();

	/**
	 * An entry in the history of a queue's concurrency and rate limits: an operator
	 * either overrode the configured limits, or restored them.
	 */
	interface Change {

		/**
		 * When the operator changed the queue's limits.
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
