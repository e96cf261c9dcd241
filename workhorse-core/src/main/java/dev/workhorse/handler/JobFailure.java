package dev.workhorse.handler;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The dead letter that a {@linkplain JobFailureHandler failure handler} runs for, or the
 * superseded or cancelled job. Valid until the handler returns. Do not implement this
 * interface: later versions may add methods.
 * <p>
 * The failure job, which runs the failure handler, has the queue, priority, concurrency
 * key, tags and context of its dead letter. In an ordered queue, it goes behind the other
 * jobs of its concurrency key. It does not wait for unfinished children of the dead
 * letter, or for a handler that keeps running after its timeout. Each failed item of a
 * batch gets its own failure job. If the payload may be unreadable, take a
 * {@code JsonNode} or no payload.
 * <p>
 * Dismissing the dead letter does not stop its failure job, and a dismissed failure job
 * never runs again. If the failure job has itself failed, a bulk retry retries only the
 * failure job, and not the dead letter. You cannot retry a parent that needs a
 * {@linkplain #compensated() compensated} child, or the child of a compensated parent.
 */
public interface JobFailure {

	/**
	 * The job that has failed. In contrast, {@link JobContext#jobId()} is the id of the
	 * separate job that runs the failure handler.
	 * @return the id of the dead letter
	 */
	UUID jobId();

	/**
	 * The class name of the last exception. A job that failed without one has
	 * {@code deadline-passed}, {@code prerequisite-failed}, {@code attempts-exhausted},
	 * {@code node-died}, {@code superseded} or {@code cancelled}.
	 * @return the type of the error
	 */
	String errorType();

	/**
	 * The message of the error, cut at 2,000 characters. For a cancelled job, it is the
	 * reason of the cancellation.
	 * @return the message, {@code null} for none
	 */
	@Nullable String errorMessage();

	/**
	 * How many attempts the job has used since it was accepted or last retried by an
	 * operator.
	 * @return the number of attempts, 0 if it never started
	 */
	int attempts();

	/**
	 * Return the names of the steps that the job has finished. First come its effects,
	 * checkpoints and the waits that received an event or signal, in the order in which
	 * the job reached them. Then come the children that have succeeded. A step is not
	 * listed if its work threw or its node died, although that work may have had an
	 * effect.
	 * @return their names
	 */
	List<String> steps();

	/**
	 * Read the value of a finished step.
	 * @param <T> the type of the value
	 * @param name the name of the step
	 * @param type the type to read the stored JSON as
	 * @return the value; empty if the step has not finished or its value is {@code null}
	 * @throws CheckpointReadException if the stored value does not fit the type
	 */
	<T> Optional<T> step(String name, Class<T> type);

	/**
	 * Record that this failure handler has undone steps of the dead letter. From then on
	 * the dead letter can only be redriven as a new job, because a retry would treat
	 * those steps as done. Joins any transaction on the job store's {@code DataSource},
	 * including that of a transactional handler. If the handler takes an
	 * {@linkplain JobContext#effect(String, Class, java.util.concurrent.Callable)
	 * effect}, the compensated flag is stored at once instead, so that no rollback,
	 * timeout or crash can lose it. Repeating the call changes nothing.
	 * @throws LeaseLostException if the attempt has lost its lease
	 */
	void compensated();

}
