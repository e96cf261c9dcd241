package dev.workhorse;

import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonIgnore;
import org.jspecify.annotations.Nullable;

/**
 * The result of an enqueue request.
 *
 * @param jobId the job that represents the request: the new one, or the one that holds
 * the key
 * @param outcome what happened to the request, such as whether it created a job
 * @param reason why a debounced request was dropped, {@code null} for every outcome but
 * {@link EnqueueOutcome#NON_REPLACEABLE}
 */
public record EnqueueResult(UUID jobId, EnqueueOutcome outcome, @Nullable NonReplaceableReason reason) {

	/**
	 * Create a result without a reason.
	 * @param jobId the job that represents the request
	 * @param outcome what happened to the request, such as whether it created a job
	 */
	public EnqueueResult(UUID jobId, EnqueueOutcome outcome) {
		this(jobId, outcome, null);
	}

	/**
	 * Return whether this request created the job. Use it to do related work only once.
	 * @return whether the outcome is {@link EnqueueOutcome#ACCEPTED}
	 */
	@JsonIgnore
	public boolean isAccepted() {
		return this.outcome == EnqueueOutcome.ACCEPTED;
	}

}
