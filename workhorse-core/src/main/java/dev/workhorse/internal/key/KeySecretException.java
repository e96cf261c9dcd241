package dev.workhorse.internal.key;

import dev.workhorse.WorkhorseException;

/**
 * Thrown if this node does not have the secret that the stored keys were hashed with, so
 * that it would not recognize repeated requests.
 */
public final class KeySecretException extends WorkhorseException {

	KeySecretException(String message) {
		super(message);
	}

}
