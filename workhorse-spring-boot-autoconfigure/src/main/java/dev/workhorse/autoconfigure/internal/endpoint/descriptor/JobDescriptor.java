package dev.workhorse.autoconfigure.internal.endpoint.descriptor;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.operations.LiveKey;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The endpoint's view of one job, with its steps, errors and timeline. Payload, result,
 * progress and messages are masked unless
 * {@code management.endpoint.workhorse.show-values} lets the caller see them.
 *
 * @param id the job
 * @param queue the queue
 * @param type the job type
 * @param state the state
 * @param priority the priority
 * @param attempt how many attempts have started
 * @param maxAttempts how many attempts it gets
 * @param tags the tags, sorted
 * @param createdAt when it was accepted
 * @param runAt when it is due, if it has not finished
 * @param startedAt when its last attempt started
 * @param finishedAt when it finished
 * @param redriveOf the id of the dead letter that this job was created to run again (a
 * redrive), if any
 * @param redrivenAs the new jobs that were created to run this dead letter again, oldest
 * first
 * @param newerJob the id of a newer job that has taken over its dedupe or debounce key,
 * or the work of its failed parent, if any
 * @param parentId the parent job
 * @param payload the payload
 * @param result the result
 * @param progress the latest progress that its handler reported
 * @param key the key it holds
 * @param steps the steps of its durable handler
 * @param errors the errors of its attempts, oldest first
 * @param timeline what happened to it and its key, oldest first
 */
public record JobDescriptor(UUID id, String queue, String type, String state, int priority, int attempt,
		int maxAttempts, List<String> tags, Instant createdAt, @Nullable Instant runAt, @Nullable Instant startedAt,
		@Nullable Instant finishedAt, @Nullable UUID redriveOf, List<UUID> redrivenAs, @Nullable UUID newerJob,
		@Nullable UUID parentId, @KeepsNulls @Nullable Object payload, @KeepsNulls @Nullable Object result,
		@KeepsNulls @Nullable Object progress, @Nullable LiveKey key, List<StepDescriptor> steps,
		List<ErrorDescriptor> errors, List<EntryDescriptor> timeline) implements OperationResponseBody {

	/**
	 * A step of its durable handler.
	 *
	 * @param name the name of the step
	 * @param kind the kind of step
	 * @param state its state
	 * @param at when it was done or began
	 * @param until when a wait times out
	 * @param jobId the child
	 * @param errorType for a stored failure, the class of the exception
	 * @param errorMessage its message
	 */
	public record StepDescriptor(String name, String kind, String state, Instant at, @Nullable Instant until,
			@Nullable UUID jobId, @Nullable String errorType, @Nullable Object errorMessage) {

	}

	/**
	 * The error of one attempt.
	 *
	 * @param attempt the number of the attempt
	 * @param at when it was stored
	 * @param kind what happened
	 * @param type the class of the exception
	 * @param message its message
	 * @param stack its stack trace
	 */
	public record ErrorDescriptor(int attempt, Instant at, String kind, @Nullable String type, @Nullable Object message,
			@Nullable Object stack) {

	}

	/**
	 * An entry in the history of the job or its key.
	 *
	 * @param at when it happened
	 * @param kind the kind of entry
	 * @param attempt the attempt it belongs to
	 * @param by who did it
	 * @param reason the reason, or the message of an error
	 */
	public record EntryDescriptor(Instant at, String kind, @Nullable Integer attempt, @Nullable String by,
			@Nullable Object reason) {

	}

}
