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

	/** It needs a child that was cancelled, removed, erased or redriven. */
	CHILD_LOST("it needs a child that was cancelled, removed, erased or redriven; "
			+ "dismiss it, or redrive it, which repeats all steps and children"),

	/** It, or a relative, has a failure job that is live or has failed. */
	FAILURE_JOB_OPEN("its failure job, or that of a relative, has not finished; "
			+ "wait for that job or cancel it, and if it has failed, retry or dismiss it"),

	/** It is a failure job that was dismissed or redriven. */
	FAILURE_JOB_CLOSED("it is a failure job that was dismissed or redriven, so its dead letter may have run again; "
			+ "finish its work by hand"),

	/** A failure handler has undone steps of it, or of a relative. */
	COMPENSATED("a failure handler has undone its steps, or those of a relative; "
			+ "dismiss it, or redrive it or its topmost failed parent, which repeats all steps"),

	/** Its data was erased. */
	ERASED("its data was erased; enqueue the work again if you still need it");

	private final String advice;

	RecoveryObstacle(String advice) {
		this.advice = advice;
	}

	String advice() {
		return this.advice;
	}

}
