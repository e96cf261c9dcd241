package dev.workhorse.internal.accept;

import java.util.UUID;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueIdempotencyConflictException.Conflict;
import dev.workhorse.NonReplaceableReason;
import dev.workhorse.observation.RequestOutcome;
import org.jspecify.annotations.Nullable;

/**
 * The decision on a request.
 *
 * @param outcome the outcome, in the words of the queue
 * @param jobId the job that stands for the request, or has its slot
 * @param dueMillis how long until the job is due, if the request was taken; {@code null}
 * if nothing new is to be run, only once another job has ended, or if it is claimed
 * @param supersededId the job that this request superseded, {@code null} for none
 * @param reason why a debounced request was not taken, {@code null} if it was
 * @param payloadDiffers whether the request was not taken although its payload is a new
 * one
 * @param erased whether the request was dropped because an erased job holds its key
 * @param refusal why the request is refused, {@code null} if it is not
 */
record Decision(RequestOutcome outcome, UUID jobId, @Nullable Long dueMillis, @Nullable UUID supersededId,
		@Nullable NonReplaceableReason reason, boolean payloadDiffers, boolean erased, @Nullable Refusal refusal) {

	Decision(RequestOutcome outcome, UUID jobId, @Nullable Long dueMillis) {
		this(outcome, jobId, dueMillis, null, null, false, false, null);
	}

	Decision byErasedJob() {
		return new Decision(this.outcome, this.jobId, null, null, this.reason, false, true, null);
	}

	/**
	 * Why a request is refused.
	 *
	 * @param conflict how it differs from the request that holds its key
	 * @param advice the likely cause and its cure, {@code null} if none is known
	 */
	record Refusal(Conflict conflict, @Nullable String advice) {

		EnqueueIdempotencyConflictException toException(@Nullable Integer index) {
			return new EnqueueIdempotencyConflictException(this.conflict, index, this.advice);
		}

	}

}
