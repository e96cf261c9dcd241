package dev.workhorse.internal.accept;

import dev.workhorse.internal.api.Labeled;

/**
 * The state of a request's key, as a lookup found it or as {@link RecentKeys} guesses it.
 * It chooses the cheapest statement that can decide the request. A statement that writes
 * checks the state again, so an outdated state only costs time.
 */
enum KeyState implements Labeled {

	/** No job has the key. */
	FREE,

	/** A job holds the key, and the request is a repeat or a conflict. */
	HELD,

	/** The key's job has never been claimed, so the request can replace its content. */
	WAITING,

	/** A job still has the key but no longer holds it, so a new job takes it over. */
	LAPSED,

	/** Any other state, such as that of a running job. */
	OTHER

}
