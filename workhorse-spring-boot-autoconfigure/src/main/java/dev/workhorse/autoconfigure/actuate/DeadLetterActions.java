package dev.workhorse.autoconfigure.actuate;

import java.util.Objects;
import java.util.UUID;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.operations.DeadLetterFilter;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.operations.RecoveryObstacle;
import dev.workhorse.operations.Redrive;
import dev.workhorse.operations.Retry;

/**
 * Retries, redrives and dismisses dead letters for the endpoint.
 */
final class DeadLetterActions {

	/** One redrive request for each dead letter, whether it is alone or one of many. */
	private static final String REDRIVE_REQUEST = "endpoint";

	private final Jobs jobs;

	DeadLetterActions(Jobs jobs) {
		this.jobs = jobs;
	}

	ActionDescriptor retry(UUID job, ActionRequest request) {
		try {
			Retry retry = this.jobs.retry(job, retryRequestId(request), request.audit());
			return new ActionDescriptor(request.action(), (retry.isRepeat()) ? "repeated" : "retried", request.by(),
					job, (long) retry.jobIds().size());
		}
		catch (NotADeadLetterException ex) {
			return refused(request, ex);
		}
	}

	ActionDescriptor redrive(UUID job, ActionRequest request) {
		String requestId = Objects.requireNonNullElse(request.requestId(), REDRIVE_REQUEST + "/" + job);
		try {
			Redrive redrive = this.jobs.redrive(job, requestId, request.audit());
			return new ActionDescriptor(request.action(), (redrive.created()) ? "created" : "repeated", request.by(),
					redrive.jobId(), null);
		}
		catch (NotADeadLetterException ex) {
			return refused(request, ex);
		}
		catch (EnqueueIdempotencyConflictException ex) {
			return Actions.outcome(request, "request-id-of-another-job");
		}
	}

	ActionDescriptor onAll(DeadLetterFilter filter, ActionRequest request, boolean dryRun) {
		return switch (request.action()) {
			case "retry" -> counted(request, dryRun, "retried",
					this.jobs.retryAll(filter, retryRequestId(request), request.audit(), dryRun));
			case "redrive" -> counted(request, dryRun, "created", this.jobs.redriveAll(filter,
					Objects.requireNonNullElse(request.requestId(), REDRIVE_REQUEST), request.audit(), dryRun));
			case "dismiss" ->
				counted(request, dryRun, "dismissed", this.jobs.dismissAll(filter, request.audit(), dryRun));
			default -> throw Actions.unknown(request, "retry, redrive or dismiss");
		};
	}

	// A fixed default would make it impossible to retry a job that has failed again.
	private static String retryRequestId(ActionRequest request) {
		return Objects.requireNonNullElseGet(request.requestId(), () -> UUID.randomUUID().toString());
	}

	private static ActionDescriptor counted(ActionRequest request, boolean dryRun, String outcome, long jobs) {
		return new ActionDescriptor(request.action(), (dryRun) ? "counted" : outcome, request.by(), null, jobs);
	}

	private static ActionDescriptor refused(ActionRequest request, NotADeadLetterException ex) {
		RecoveryObstacle obstacle = ex.obstacle();
		if (obstacle != null) {
			return Actions.outcome(request, obstacle.label());
		}
		return new ActionDescriptor(request.action(), (ex.newerJob() != null) ? "newer-job" : "not-a-dead-letter",
				request.by(), ex.newerJob(), null);
	}

}
