package dev.workhorse.autoconfigure.internal.endpoint.job;

import java.util.List;
import java.util.UUID;

import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.Consequence;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The count and the progress of a bulk action, as the endpoint returns them.
 *
 * @param id the id of the bulk action, which is first prepared (its jobs are selected)
 * and then applied
 * @param action the kind of action, such as cancel
 * @param total how many jobs were selected
 * @param relatives how many related jobs, such as children and dependents, change with
 * them
 * @param applied how many selected jobs the action has been applied to
 * @param askedToStop how many of the applied jobs were running, so that a cancellation
 * could only ask them to stop
 * @param skipped how many selected jobs were left unchanged
 * @param ineligible how many jobs matched the search but were not selected, because the
 * action does not apply to them; reported only in the response to the preparation
 * @param done whether all selected jobs have been processed
 * @param consequences the other jobs that the action will start or end; reported only in
 * the response to the preparation
 */
public record BulkProgressDescriptor(UUID id, String action, long total, long relatives, long applied, long askedToStop,
		long skipped, long ineligible, boolean done, List<SideEffect> consequences) implements OperationResponseBody {

	public static BulkProgressDescriptor of(BulkProgress progress) {
		return new BulkProgressDescriptor(progress.id(), progress.kind().label(), progress.total(),
				progress.relatives(), progress.applied(), progress.askedToStop(), progress.skipped(),
				progress.ineligible(), progress.isDone(),
				progress.consequences().stream().map(SideEffect::of).toList());
	}

	/**
	 * The JSON form of a {@link Consequence}: a set of jobs that a bulk action will
	 * start, end or otherwise affect as a side effect.
	 *
	 * @param kind what happens to the jobs
	 * @param jobs how many they are
	 * @param types some of their types
	 * @param jobId the oldest of them
	 */
	public record SideEffect(String kind, long jobs, List<String> types, UUID jobId) {

		static SideEffect of(Consequence consequence) {
			return new SideEffect(consequence.kind(), consequence.jobs(), consequence.types(), consequence.jobId());
		}

	}

}
