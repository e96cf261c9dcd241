package dev.workhorse.operations;

import dev.workhorse.internal.api.Labeled;

/**
 * Why a dead letter cannot run again. Later versions may add constants.
 *
 * @see NotADeadLetterException#obstacle()
 */
public enum RecoveryObstacle implements Labeled {

	/**
	 * The job is a child that was started with {@code cancelWithParent}, and its parent
	 * was cancelled or purged.
	 */
	PARENT_CANCELLED("its parent was cancelled or purged; dismiss it, or enqueue the work again"),

	/** The recurring job that created the job now has another type or payload. */
	SCHEDULE_CHANGED(
			"its recurring job has another type or payload now; dismiss it, and run the recurring job instead"),

	/** A job with another type or payload has taken its {@code whileUnfinished} key. */
	KEY_TAKEN("other work has taken its whileUnfinished key; dismiss it, and enqueue it and its dependents again"),

	/**
	 * The job needs the result of a failed child job that an operator has dismissed
	 * (hidden from the dead letters).
	 */
	CHILD_DISMISSED("it needs a child that was dismissed; retry that child by its id"),

	/**
	 * The job needs the result of a child job that was cancelled, deleted or run again as
	 * a new job (redriven), or whose data was erased.
	 */
	CHILD_LOST("it needs a child that was cancelled, removed, erased or redriven; "
			+ "dismiss it, or redrive it, which repeats all steps and children"),

	/**
	 * The job that runs the failure handler for this job, or for a related job, has not
	 * finished or has failed.
	 */
	FAILURE_JOB_OPEN("its failure job, or that of a relative, has not finished; "
			+ "wait for that job or cancel it, and if it has failed, retry or dismiss it"),

	/**
	 * The job runs the failure handler of another job, and was dismissed or already run
	 * again as a new job.
	 */
	FAILURE_JOB_CLOSED("it is a failure job that was dismissed or redriven, so its dead letter may have run again; "
			+ "finish its work by hand"),

	/** A failure handler has undone steps of the job, or of a related job. */
	COMPENSATED("a failure handler has undone its steps, or those of a relative; "
			+ "dismiss it, or redrive it or its topmost failed parent, which repeats all steps"),

	/** The data of the job was erased. */
	ERASED("its data was erased; enqueue the work again if you still need it");

	private final String advice;

	RecoveryObstacle(String advice) {
		this.advice = advice;
	}

	String advice() {
		return this.advice;
	}

}
