package dev.workhorse.workflow;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

import org.jspecify.annotations.Nullable;

/**
 * Coordinates jobs with each other and with their callers. Safe for concurrent use.
 */
public interface Workflows {

	/**
	 * Wait until a job has ended on any node, and return its result. Waiting holds no
	 * connection and needs no worker on this node. It continues through retries, and
	 * follows a superseded job to the one that replaced it.
	 * @param <T> the type of the result
	 * @param jobId the job
	 * @param type the class of the result; {@code Void.class} to ignore it
	 * @param timeout how long to wait, 1 ms to 1 hour
	 * @return the result, {@code null} if the handler returned none
	 * @throws JobNotSucceededException if the job failed, was cancelled or does not exist
	 * @throws AwaitTimeoutException if time runs out; the job continues
	 * @throws IllegalStateException inside a transaction on the job database
	 * @throws RejectedExecutionException if 10,000 calls are already waiting
	 * @throws CancellationException if the thread is interrupted or this node stops
	 */
	<T> @Nullable T await(UUID jobId, Class<T> type, Duration timeout);

	/**
	 * Wait as {@link #await} does, without blocking. A call that is refused throws at
	 * once. Cancelling the future ends the wait and leaves the job alone.
	 * @param <T> the type of the result
	 * @param jobId the job
	 * @param type the class of the result; {@code Void.class} to ignore it
	 * @param timeout how long to wait, 1 ms to 1 hour
	 * @return the result, or the exception that {@link #await} would throw
	 */
	<T> CompletableFuture<@Nullable T> awaitAsync(UUID jobId, Class<T> type, Duration timeout);

}
