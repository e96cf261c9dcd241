package dev.workhorse.internal.key;

import dev.workhorse.internal.api.Labeled;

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
	 * The keys by which {@code Conductor.invoke} deduplicates the jobs that it enqueues.
	 * Each belongs to a job type and a queue.
	 */
	DEDUPE,

	/**
	 * The keys by which {@code Conductor.invoke} throttles or debounces requests within
	 * fixed clock intervals, such as each full minute. Each belongs to a job type, a
	 * queue and optionally a dedupe key.
	 */
	SLOT,

	/**
	 * The name of the resource that a client's request with an idempotency key is for.
	 * Its hash is stored with the job, to detect reuse of the key for another resource.
	 */
	RESOURCE,

	/**
	 * The ids that deduplicate an operator's requests to run dead letters again (retries
	 * and redrives).
	 */
	REDRIVE,

	/** The keys of signals. */
	SIGNAL,

	/** The id and the content of an operator's request to start a job. */
	START

}
