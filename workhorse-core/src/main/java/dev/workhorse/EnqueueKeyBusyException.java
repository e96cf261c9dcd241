package dev.workhorse;

import java.time.Duration;

/**
 * Thrown when another open transaction holds the key for longer than
 * {@code workhorse.enqueue.key-wait}, or at once if the key is held by a transaction that
 * the calling thread itself has suspended, as with {@code REQUIRES_NEW}. Nothing was
 * enqueued, and the caller's transaction stays usable.
 */
public class EnqueueKeyBusyException extends WorkhorseException {

	/**
	 * Create the exception.
	 * @param keys a description of the keys for the message, which must not reveal their
	 * raw values
	 * @param waited how long the request waited
	 */
	public EnqueueKeyBusyException(String keys, Duration waited) {
		super(("%s: still held by another open transaction after %d ms, or a job table is locked; try again, or raise "
				+ "workhorse.enqueue.key-wait")
			.formatted(keys, waited.toMillis()));
	}

	private EnqueueKeyBusyException(String message) {
		super(message);
	}

	/**
	 * Create the exception for a key that is held by a transaction which the calling
	 * thread has suspended. The request would otherwise wait forever.
	 * @param keys a description of the keys for the message, which must not reveal their
	 * raw values
	 * @return the exception
	 */
	public static EnqueueKeyBusyException suspended(String keys) {
		return new EnqueueKeyBusyException(
				keys + ": held by a transaction that this thread has suspended, which cannot end before this request; "
						+ "make the request in that transaction, or after it ends");
	}

}
