package dev.workhorse.internal.key;

import dev.workhorse.Labeled;

/**
 * Keeps keys of different kinds apart, so that equal texts get different hashes.
 */
public enum KeySpace implements Labeled {

	/** Keys of {@code Queue}. */
	ENQUEUE,

	/** Dedupe keys of events, with the event's name as the scope. */
	EVENT,

	/** Dedupe keys, each of a task and queue. */
	DEDUPE,

	/** Slots of a task and queue, or of one of its dedupe keys. */
	SLOT,

	/** Resources that clients address with an idempotency key. */
	RESOURCE,

	/** Requests to run a dead letter again. */
	REDRIVE,

	/** The keys of signals. */
	SIGNAL

}
