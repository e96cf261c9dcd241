package dev.workhorse.autoconfigure.actuate;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.Bounds;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.workflow.GroupProgress;
import dev.workhorse.workflow.LinkedJob;
import dev.workhorse.workflow.Workflows;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Shows the prerequisites and dependents of a job, and cancels the members of a group.
 */
final class LinksView {

	private static final int DEFAULT_SIZE = 8;

	private final Jobs jobs;

	private final Workflows workflows;

	LinksView(Jobs jobs, Workflows workflows) {
		this.jobs = jobs;
		this.workflows = workflows;
	}

	@Nullable LinksDescriptor find(UUID jobId, @Nullable String after, @Nullable Integer size) {
		if (after != null) {
			throw Refusal.of("after", "is not supported for links; raise 'size' instead");
		}
		int max = Bounds.page(Objects.requireNonNullElse(size, DEFAULT_SIZE));
		if (this.jobs.find(jobId).isEmpty()) {
			return null;
		}
		GroupProgress progress = this.workflows.progress(jobId);
		boolean onlyUnsuccessful = progress.total() > max && progress.succeeded() < progress.total();
		Stream<LinkedJob> prerequisites = (onlyUnsuccessful) ? this.workflows.unsuccessfulPrerequisites(jobId)
				: this.workflows.prerequisites(jobId);
		List<LinkedJob> dependents = this.workflows.dependents(jobId).limit(max + 1L).toList();
		return new LinksDescriptor(progress, describe(prerequisites, max), describe(dependents.stream(), max),
				dependents.size() > max);
	}

	@Nullable ActionDescriptor act(UUID groupId, ActionRequest request) {
		if (this.jobs.find(groupId).isEmpty()) {
			return null;
		}
		if (!request.action().equals("cancel-members")) {
			throw Actions.unknown(request, "cancel-members");
		}
		return new ActionDescriptor(request.action(), "cancelled", request.by(), null,
				this.workflows.cancelMembers(groupId, request.audit()));
	}

	private static List<LinkedJobDescriptor> describe(Stream<LinkedJob> jobs, int max) {
		return jobs.limit(max).map(LinkedJobDescriptor::of).toList();
	}

	/**
	 * The links of a job.
	 *
	 * @param progress the counts of all prerequisites
	 * @param prerequisites the first ones; if there are many, those that have not
	 * succeeded
	 * @param dependents the first dependents
	 * @param dependentsCapped whether there are more
	 */
	record LinksDescriptor(GroupProgress progress, List<LinkedJobDescriptor> prerequisites,
			List<LinkedJobDescriptor> dependents, boolean dependentsCapped) implements OperationResponseBody {
	}

	/**
	 * A prerequisite or dependent.
	 *
	 * @param id the job
	 * @param type its type, {@code null} if it is no longer stored
	 * @param state its state, or {@code removed}
	 * @param kind how it is linked
	 */
	record LinkedJobDescriptor(UUID id, @Nullable String type, String state, String kind) {

		static LinkedJobDescriptor of(LinkedJob job) {
			JobState state = job.state();
			return new LinkedJobDescriptor(job.jobId(), job.type(), (state != null) ? state.label() : "removed",
					job.kind().label());
		}

	}

}
