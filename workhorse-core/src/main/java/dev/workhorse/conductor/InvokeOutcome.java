package dev.workhorse.conductor;

import dev.workhorse.internal.api.Labeled;

/**
 * The outcome of a call to {@link Conductor#invokeWithResult}.
 */
public enum InvokeOutcome implements Labeled {

	/**
	 * A new job was created. If another job with the same key has started, the new one
	 * runs after it.
	 */
	CREATED,

	/**
	 * The job with this key, which was waiting to run, now has the new payload and
	 * options.
	 */
	UPDATED,

	/**
	 * The previous job with this key was running or waiting for a retry. That job has now
	 * failed as superseded, and a new job has taken over the key.
	 */
	SUPERSEDED,

	/**
	 * The job with this key had already finished. Only its stored payload was changed,
	 * and nothing runs.
	 */
	RETAINED,

	/**
	 * The request was dropped by a throttle, because the job of an earlier request in the
	 * same fixed time interval was still pending or running.
	 */
	THROTTLED

}
