package dev.workhorse.operations;

import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A child job, as shown in the diagnosis of the job that started it. Only Workhorse
 * implements this interface.
 */
public interface ChildJob {

	/**
	 * Return the id of the child.
	 * @return the id
	 */
	UUID id();

	/**
	 * Return the name that the parent gave the child.
	 * @return the step name
	 */
	String name();

	/**
	 * Return the state of the child.
	 * @return the state
	 */
	JobState state();

	/**
	 * Return the class of the exception that the child failed with.
	 * @return the class name, or {@code null} if the child has no error
	 */
	@Nullable String errorType();

	/**
	 * Return the message of the exception that the child failed with.
	 * @return the message, or {@code null} if there is none
	 */
	@Nullable String errorMessage();

}
