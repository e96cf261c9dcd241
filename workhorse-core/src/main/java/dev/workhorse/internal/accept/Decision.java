package dev.workhorse.internal.accept;

import java.util.UUID;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueIdempotencyConflictException.Conflict;
import dev.workhorse.NonReplaceableReason;
import dev.workhorse.observation.RequestOutcome;
import org.jspecify.annotations.Nullable;

/**
 * The result of one enqueue request: whether it created a job, replaced one, was dropped
 * or was refused.
 *
 * @param outcome the outcome as {@code Queue} reports it
 * @param jobId the new job, or the existing job that owns the request's key or its
 * throttle or debounce interval
 * @param dueMillis the time until the new or replaced job is due; {@code null} if there
 * is no new work, if the job waits for another job, or if the job is already claimed
 * @param supersededId the older job that was ended because this request took over its
 * key, {@code null} for none
 * @param reason why a debounced request was dropped, {@code null} if it was not
 * @param payloadDiffers whether the request was dropped although its payload differs from
 * the stored one
 * @param erased whether the request was dropped because its key belongs to a job whose
 * data was erased
 * @param refusal why the request is refused, {@code null} if it is not
 */
record Decision(RequestOutcome outcome, UUID jobId, @Nullable Long dueMillis, @Nullable UUID supersededId,
		@Nullable NonReplaceableReason reason, boolean payloadDiffers, boolean erased, @Nullable Refusal refusal) {

	Decision(RequestOutcome outcome, UUID jobId, @Nullable Long dueMillis) {
		this(outcome, jobId, dueMillis, null, null, false, false, null);
	}

	static Decision conflict(Conflict conflict, @Nullable String advice) {
		return new Decision(RequestOutcome.CONFLICT, conflict.existingJobId(), null, null, null, false, false,
				new Refusal(conflict, advice));
	}

	Decision asDroppedForErasedJob() {
		return new Decision(this.outcome, this.jobId, null, null, this.reason, false, true, null);
	}

	/**
	 * Describes the idempotency conflict for which a request is refused.
	 *
	 * @param conflict how the request differs from the stored request with the same key
	 * @param advice the likely cause and its fix, {@code null} if none is known
	 */
	record Refusal(Conflict conflict, @Nullable String advice) {

		EnqueueIdempotencyConflictException toException(@Nullable Integer index) {
			return new EnqueueIdempotencyConflictException(this.conflict, index, this.advice);
		}

	}

}
