package dev.workhorse.internal.key;

/**
 * The values of {@code job.key_mode} that are not the label of a {@code RequestMode}.
 */
public final class StoredKeyModes {

	/**
	 * An idempotency key that has no ttl, and is held as long as its job is live.
	 */
	public static final String WHILE_UNFINISHED = "while-unfinished";

	private StoredKeyModes() {
	}

}
