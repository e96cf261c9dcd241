package dev.workhorse.docs.agent;

/**
 * The shop has refused a call, and changed nothing.
 */
class RefusedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	RefusedException(String message) {
		super(message);
	}

}
