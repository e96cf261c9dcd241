package dev.workhorse.autoconfigure.internal.endpoint.job;

import java.util.UUID;

import dev.workhorse.operations.BulkProgress;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The count and the progress of a bulk action, as the endpoint returns them.
 *
 * @param id the prepared action
 * @param action its kind
 * @param total the selected jobs
 * @param relatives the other jobs that change with them
 * @param applied the jobs that were changed
 * @param skipped the jobs that were left alone
 * @param done whether no job is left
 */
public record BulkCount(UUID id, String action, long total, long relatives, long applied, long skipped,
		boolean done) implements OperationResponseBody {

	public static BulkCount of(BulkProgress progress) {
		return new BulkCount(progress.id(), progress.kind().label(), progress.total(), progress.relatives(),
				progress.applied(), progress.skipped(), progress.isDone());
	}

}
