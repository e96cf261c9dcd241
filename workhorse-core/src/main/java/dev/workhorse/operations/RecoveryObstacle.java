package dev.workhorse.operations;

/**
 * Why a dead letter cannot run again. Later versions may add constants.
 *
 * @see NotADeadLetterException#obstacle()
 */
public enum RecoveryObstacle {

	/** It was to be cancelled with its parent, which was cancelled or purged. */
	PARENT_CANCELLED("parent-cancelled", "its parent was cancelled or purged; dismiss it, or enqueue the work again"),

	/** Its recurring job now has another type or payload. */
	SCHEDULE_CHANGED("schedule-changed",
			"its recurring job has another type or payload now; dismiss it, and run the recurring job instead"),

	/** It needs a child that was dismissed. */
	CHILD_DISMISSED("child-dismissed", "it needs a child that was dismissed; retry that child by its id"),

	/** It needs a child that was cancelled, removed or redriven. */
	CHILD_LOST("child-lost", "it needs a child that was cancelled, removed or redriven; "
			+ "dismiss it, or redrive it, which repeats all steps and children");

	private final String label;

	private final String advice;

	RecoveryObstacle(String label, String advice) {
		this.label = label;
		this.advice = advice;
	}

	/**
	 * Return the name that the endpoint uses.
	 * @return the label, such as {@code child-lost}
	 */
	public String label() {
		return this.label;
	}

	String advice() {
		return this.advice;
	}

}
