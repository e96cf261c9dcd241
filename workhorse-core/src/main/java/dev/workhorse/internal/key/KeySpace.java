package dev.workhorse.internal.key;

import dev.workhorse.Labeled;

/**
 * Keeps keys of different kinds apart, so that equal texts get different hashes.
 */
public enum KeySpace implements Labeled {

	/**
	 * The idempotency, debounce and throttle keys of {@code Queue}.
	 */
	ENQUEUE,

	/** Dedupe keys of events, with the event's name as the scope. */
	EVENT,

	/**
	 * The dedupe keys of {@code Conductor}, each of which belongs to a task and a queue.
	 */
	DEDUPE,

	/**
	 * The fixed time windows (slots) by which {@code Conductor} throttles or debounces
	 * requests. Each belongs to a job type, a queue and optionally a dedupe key.
	 */
	SLOT,

	/**
	 * The name of the resource that a client's request with an idempotency key is for.
	 * Its hash is stored with the job, to detect reuse of the key for another resource.
	 */
	RESOURCE,

	/**
	 * The request ids of retries and redrives of dead letters.
	 */
	REDRIVE,

	/** The keys of signals. */
	SIGNAL,

	/** The id and the content of an operator's request to start a job. */
	START

}
