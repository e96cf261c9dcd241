package dev.workhorse.internal.key;

/**
 * The values of {@code job.key_mode} that are not the label of a {@code RequestMode}.
 */
public final class StoredKeyModes {

	/**
	 * An idempotency key that has no ttl, and stays reserved until its job ends.
	 */
	public static final String WHILE_UNFINISHED = "while-unfinished";

	private StoredKeyModes() {
	}

}
