package dev.workhorse.internal.accept;

/**
 * Thrown if a request cannot be accepted until a node of an older version has stopped.
 * The message names that node, and quotes nothing of the request.
 */
public final class OlderNodeException extends IllegalStateException {

	OlderNodeException(String message) {
		super(message);
	}

}
