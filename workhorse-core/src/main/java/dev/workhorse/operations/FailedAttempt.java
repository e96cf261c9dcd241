package dev.workhorse.operations;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Where a failed attempt ran and what it logged. Only Workhorse implements this
 * interface.
 */
public interface FailedAttempt {

	/**
	 * Return the number of the attempt.
	 * @return the number, from 1
	 */
	int attempt();

	/**
	 * Return when the failure was stored.
	 * @return the same time as that of its error and its timeline entry
	 */
	Instant at();

	/**
	 * Return the node that ran the handler.
	 * @return its name, or {@code null} if unknown
	 */
	@Nullable String node();

	/**
	 * Return the class of the root cause.
	 * @return the simple class name, or {@code null} if there is no cause
	 */
	@Nullable String cause();

	/**
	 * Return the last lines that the attempt logged.
	 * @return the lines, oldest first
	 */
	List<String> log();

	/**
	 * Return how many of the attempt's earliest log lines were dropped, because the
	 * stored log has a size limit.
	 * @return the number of lines
	 */
	long droppedLines();

}
