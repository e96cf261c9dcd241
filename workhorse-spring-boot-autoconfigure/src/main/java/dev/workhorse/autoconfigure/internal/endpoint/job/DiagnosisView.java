package dev.workhorse.autoconfigure.internal.endpoint.job;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.autoconfigure.internal.endpoint.response.BlockedReasons;
import dev.workhorse.autoconfigure.internal.endpoint.route.ExtendedDescriptor;
import dev.workhorse.autoconfigure.internal.endpoint.route.ValueMasker;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.ChildJob;
import dev.workhorse.operations.FailedAttempt;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobDiagnosis;
import dev.workhorse.operations.JobLog;
import dev.workhorse.operations.JobSpan;
import org.jspecify.annotations.Nullable;

/**
 * Builds the endpoint's response for a job and its {@link JobDiagnosis}. Log lines are
 * masked like payloads.
 */
final class DiagnosisView {

	private static final int MAX_ERRORS_SHOWN = 25;

	private DiagnosisView() {
	}

	static @Nullable ExtendedDescriptor find(OperatorJobs jobs, UUID id, ValueMasker masker) {
		return jobs.find(id)
			.flatMap((job) -> jobs.diagnose(id).map((diagnosis) -> of(job, diagnosis, jobs, masker)))
			.orElse(null);
	}

	private static ExtendedDescriptor of(JobDetails job, JobDiagnosis diagnosis, OperatorJobs jobs,
			ValueMasker masker) {
		return JobDescriptors
			.details(job, jobs.withFailures(job.id(), diagnosis.steps().items()), diagnosis.timeline().items(),
					MAX_ERRORS_SHOWN, masker)
			.with("erasure", job.erasure())
			.with("stepsCapped", diagnosis.steps().capped())
			.with("timelineCapped", diagnosis.timeline().capped())
			.with("node", diagnosis.node())
			.with("holds", BlockedReasons.describe(diagnosis.holds(), masker))
			.with("failedAttempts",
					diagnosis.failedAttempts().items().stream().map((failure) -> Failure.of(failure, masker)).toList())
			.with("log", Log.of(diagnosis.log(), masker))
			.with("spans", diagnosis.spans().items().stream().map(Span::of).toList())
			.with("spansCapped", diagnosis.spans().capped())
			.with("children", Children.of(diagnosis, jobs, masker));
	}

	// All log lines are sanitized under the key "error.log", so a SanitizingFunction that
	// masks the logs of failed attempts also masks all other job logs.
	private static List<String> masked(List<String> lines, ValueMasker masker) {
		return lines.stream().map((line) -> String.valueOf(masker.maskText("error.log", line))).toList();
	}

	private record Log(int attempt, List<String> lines, long droppedLines) {

		static @Nullable Log of(@Nullable JobLog log, ValueMasker masker) {
			return (log != null) ? new Log(log.attempt(), masked(log.lines(), masker), log.droppedLines()) : null;
		}

	}

	private record Failure(int attempt, Instant at, @Nullable String node, @Nullable String cause, List<String> log,
			long droppedLines) {

		static Failure of(FailedAttempt failure, ValueMasker masker) {
			return new Failure(failure.attempt(), failure.at(), failure.node(), failure.cause(),
					masked(failure.log(), masker), failure.droppedLines());
		}

	}

	/**
	 * The JSON form of a period in a job's life, such as an attempt. {@code open} says
	 * whether it still lasts.
	 */
	private record Span(String kind, @Nullable String name, @Nullable Integer attempt, Instant from, Instant until,
			boolean open, @Nullable String ending, @Nullable UUID jobId) {

		static Span of(JobSpan span) {
			return new Span(span.kind(), span.name(), span.attempt(), span.from(), span.until(), span.isOpen(),
					span.ending(), span.jobId());
		}

	}

	private record Children(Map<String, Long> counts, long retrying, boolean countsCapped, List<Child> items,
			boolean capped) {

		static Children of(JobDiagnosis diagnosis, OperatorJobs jobs, ValueMasker masker) {
			Map<String, Long> counts = new LinkedHashMap<>();
			diagnosis.childCounts().forEach((state, count) -> counts.put(state.label(), count));
			long total = counts.values().stream().mapToLong(Long::longValue).sum();
			List<ChildJob> shown = diagnosis.children().items();
			BlockedReasons reasons = BlockedReasons.find(jobs, shown.stream().map(ChildJob::id).toList(), masker);
			return new Children(counts, diagnosis.retryingChildren(), total >= OperatorJobs.COUNT_LIMIT,
					shown.stream().map((child) -> Child.of(child, reasons, masker)).toList(),
					diagnosis.children().capped());
		}

	}

	/**
	 * The JSON form of a child job. {@code holds} are the reasons why it is not running.
	 */
	private record Child(UUID id, String name, String state, @Nullable String errorType, @Nullable Object errorMessage,
			List<BlockedReasons.BlockedReason> holds) {

		static Child of(ChildJob child, BlockedReasons reasons, ValueMasker masker) {
			return new Child(child.id(), child.name(), child.state().label(), child.errorType(),
					masker.maskText("error.message", child.errorMessage()), reasons.of(child.id()));
		}

	}

}
