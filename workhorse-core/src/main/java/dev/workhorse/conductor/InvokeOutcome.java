package dev.workhorse.conductor;

import dev.workhorse.Labeled;

/**
 * The outcome of a call to {@link Conductor#invokeWithResult}.
 */
public enum InvokeOutcome implements Labeled {

	/**
	 * A new execution was created. If another execution with the same key has started,
	 * the new one runs after it.
	 */
	CREATED,

	/** The execution that was waiting to run now has the new payload and options. */
	UPDATED,

	/**
	 * The key's previous execution was running or waiting for a retry. That execution has
	 * now failed as superseded, and a new execution has taken over the key.
	 */
	SUPERSEDED,

	/**
	 * The key's execution had already finished. Only its stored payload was changed, and
	 * nothing runs.
	 */
	RETAINED,

	/**
	 * The invoke was dropped by a throttle, because the execution of its time slot was
	 * still pending or running.
	 */
	THROTTLED

}
