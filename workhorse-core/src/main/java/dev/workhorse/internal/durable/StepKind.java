package dev.workhorse.internal.durable;

import dev.workhorse.internal.api.Labeled;

/**
 * The kinds of steps.
 */
enum StepKind implements Labeled {

	CHECKPOINT,

	SLEEP,

	CHILD,

	EVENT

}
