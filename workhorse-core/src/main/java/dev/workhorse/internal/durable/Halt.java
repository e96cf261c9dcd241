package dev.workhorse.internal.durable;

/**
 * Exits a handler that must not take its next step. It is an {@code Error}, so that no
 * {@code catch (Exception)} mistakes it for a failure of the step's work. The attempt
 * ends with its cause, even if the handler catches it.
 */
public final class Halt extends Error {

	Halt(RuntimeException reason) {
		super(reason.getMessage(), reason, false, false);
	}

}
