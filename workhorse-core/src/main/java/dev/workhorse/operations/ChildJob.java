package dev.workhorse.operations;

import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A child, as its parent lists it. Only Workhorse implements this interface.
 */
public interface ChildJob {

	/**
	 * Return the id of the child.
	 * @return the id
	 */
	UUID id();

	/**
	 * Return the name that the parent gave it.
	 * @return the step name
	 */
	String name();

	/**
	 * Return its state.
	 * @return the state
	 */
	JobState state();

	/**
	 * Return the class of the exception that it failed with.
	 * @return the class name, or {@code null}
	 */
	@Nullable String errorType();

	/**
	 * Return the message of that exception.
	 * @return the message, or {@code null}
	 */
	@Nullable String errorMessage();

}
