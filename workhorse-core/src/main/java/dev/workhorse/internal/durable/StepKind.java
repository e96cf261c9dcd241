package dev.workhorse.internal.durable;

import dev.workhorse.internal.api.Labeled;

/**
 * The kinds of steps.
 */
enum StepKind implements Labeled {

	CHECKPOINT,

	SLEEP,

	CHILD,

	EVENT,

	QUESTION,

	/** The exception of one try of a checkpoint or effect. */
	FAILURE;

	boolean isWait() {
		return this == SLEEP || this == EVENT || this == QUESTION;
	}

}
