package dev.workhorse.operations;

import dev.workhorse.Labeled;

/**
 * Why a dead letter cannot run again. Later versions may add constants.
 *
 * @see NotADeadLetterException#obstacle()
 */
public enum RecoveryObstacle implements Labeled {

	/** It was to be cancelled with its parent, which was cancelled or purged. */
	PARENT_CANCELLED("its parent was cancelled or purged; dismiss it, or enqueue the work again"),

	/** Its recurring job now has another type or payload. */
	SCHEDULE_CHANGED(
			"its recurring job has another type or payload now; dismiss it, and run the recurring job instead"),

	/** It needs a child that was dismissed. */
	CHILD_DISMISSED("it needs a child that was dismissed; retry that child by its id"),

	/** It needs a child that was cancelled, removed or redriven. */
	CHILD_LOST("it needs a child that was cancelled, removed or redriven; "
			+ "dismiss it, or redrive it, which repeats all steps and children");

	private final String advice;

	RecoveryObstacle(String advice) {
		this.advice = advice;
	}

	String advice() {
		return this.advice;
	}

}
