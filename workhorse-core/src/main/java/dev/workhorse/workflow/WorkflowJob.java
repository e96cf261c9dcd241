package dev.workhorse.workflow;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.JobState;
import org.jspecify.annotations.Nullable;

/**
 * A job of a workflow, with the reason why it waits or has failed.
 */
public final class WorkflowJob {

	private final UUID id;

	private final String queue;

	private final String type;

	private final JobState state;

	private final Instant createdAt;

	private final List<JobHold> holds;

	private final @Nullable String errorType;

	private final @Nullable String errorMessage;

	/**
	 * Create an instance, for example in a test double.
	 * @param id the id
	 * @param queue the queue
	 * @param type the type
	 * @param state the state
	 * @param createdAt the time of acceptance
	 * @param holds the holds
	 * @param errorType the class name, or {@code null}
	 * @param errorMessage the message, or {@code null}
	 */
	public WorkflowJob(UUID id, String queue, String type, JobState state, Instant createdAt, List<JobHold> holds,
			@Nullable String errorType, @Nullable String errorMessage) {
		this.id = id;
		this.queue = queue;
		this.type = type;
		this.state = state;
		this.createdAt = createdAt;
		this.holds = List.copyOf(holds);
		this.errorType = errorType;
		this.errorMessage = errorMessage;
	}

	/**
	 * Return the id of the job.
	 * @return the id
	 */
	public UUID id() {
		return this.id;
	}

	/**
	 * Return its queue.
	 * @return the queue
	 */
	public String queue() {
		return this.queue;
	}

	/**
	 * Return its type.
	 * @return the type
	 */
	public String type() {
		return this.type;
	}

	/**
	 * Return its state.
	 * @return the state
	 */
	public JobState state() {
		return this.state;
	}

	/**
	 * Return when it was accepted.
	 * @return the time of acceptance
	 */
	public Instant createdAt() {
		return this.createdAt;
	}

	/**
	 * Return what keeps it from running, as in its diagnosis.
	 * @return the holds
	 */
	public List<JobHold> holds() {
		return this.holds;
	}

	/**
	 * Return the class of the exception, if it has failed or is retrying.
	 * @return the class name, or {@code null}
	 */
	public @Nullable String errorType() {
		return this.errorType;
	}

	/**
	 * Return the first 500 characters of the message, or of the reason why it was
	 * cancelled.
	 * @return the message, or {@code null}
	 */
	public @Nullable String errorMessage() {
		return this.errorMessage;
	}

}
