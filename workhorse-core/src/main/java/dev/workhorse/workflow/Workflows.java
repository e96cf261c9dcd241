package dev.workhorse.workflow;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.operations.Page;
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

	/**
	 * Send a signal without a key, so that every call is a new signal.
	 * @param jobId the job
	 * @param name the name of the signal
	 * @param payload the payload
	 * @return {@link SignalOutcome#ACCEPTED}
	 * @see #signal(UUID, String, Object, SignalOptions)
	 */
	default SignalOutcome signal(UUID jobId, String name, @Nullable Object payload) {
		return signal(jobId, name, payload, SignalOptions.defaults());
	}

	/**
	 * Send a signal to a job, which reads it with {@code JobContext.awaitSignal}. The
	 * signal is kept as long as the job. Joins your transaction.
	 * @param jobId the job
	 * @param name the name of the signal, 1 to 200 UTF-8 bytes
	 * @param payload the payload, at most 64 KiB of JSON
	 * @param options the key and the sender
	 * @return whether the signal is new; a repeat is replayed even after the job has
	 * ended
	 * @throws EnqueueIdempotencyConflictException if the key was used with another
	 * payload
	 * @throws SignalRefusedException if the job cannot receive a new signal
	 */
	SignalOutcome signal(UUID jobId, String name, @Nullable Object payload, SignalOptions options);

	/**
	 * List the jobs that are waiting for a signal, longest wait first.
	 * @param after the {@code next} of the previous page, {@code null} for the first
	 * @param most the page size, 1 to 1,000
	 * @return the page, which may be short even if another one follows
	 */
	Page<SignalWait> signalWaits(@Nullable String after, int most);

	/**
	 * Find the signal that a job is waiting for.
	 * @param jobId the job
	 * @return the wait, or nothing if the job is not waiting for a signal
	 */
	Optional<SignalWait> signalWait(UUID jobId);

}
