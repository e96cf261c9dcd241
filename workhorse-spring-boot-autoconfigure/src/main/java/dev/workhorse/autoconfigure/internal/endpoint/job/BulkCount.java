package dev.workhorse.autoconfigure.internal.endpoint.job;

import java.util.List;
import java.util.UUID;

import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.Consequence;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The count and the progress of a bulk action, as the endpoint returns them.
 *
 * @param id the prepared action
 * @param action its kind
 * @param total the selected jobs
 * @param relatives the other jobs that change with them
 * @param applied the jobs that were changed
 * @param askedToStop how many of the applied jobs were running, so that a cancellation
 * could only ask them to stop
 * @param skipped the jobs that were left alone
 * @param ineligible the found jobs that the action does not apply to, if it was just
 * prepared
 * @param done whether no job is left
 * @param consequences what else the action starts or ends, if it was just prepared
 */
public record BulkCount(UUID id, String action, long total, long relatives, long applied, long askedToStop,
		long skipped, long ineligible, boolean done, List<Effect> consequences) implements OperationResponseBody {

	public static BulkCount of(BulkProgress progress) {
		return new BulkCount(progress.id(), progress.kind().label(), progress.total(), progress.relatives(),
				progress.applied(), progress.askedToStop(), progress.skipped(), progress.ineligible(),
				progress.isDone(), progress.consequences().stream().map(Effect::of).toList());
	}

	/**
	 * A {@link Consequence} as JSON.
	 *
	 * @param kind what happens to the jobs
	 * @param jobs how many they are
	 * @param types some of their types
	 * @param jobId the oldest of them
	 */
	public record Effect(String kind, long jobs, List<String> types, UUID jobId) {

		static Effect of(Consequence consequence) {
			return new Effect(consequence.kind(), consequence.jobs(), consequence.types(), consequence.jobId());
		}

	}

}
