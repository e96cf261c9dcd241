package dev.workhorse.autoconfigure.internal.endpoint.job;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.autoconfigure.internal.endpoint.route.Extended;
import dev.workhorse.autoconfigure.internal.endpoint.route.Values;
import dev.workhorse.operations.ChildJob;
import dev.workhorse.operations.FailedAttempt;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobDiagnosis;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.Jobs;
import org.jspecify.annotations.Nullable;

/**
 * Shows a job with its {@link JobDiagnosis}. Log lines, event filters and concurrency
 * keys are masked like payloads.
 */
final class DiagnosisView {

	private static final int MAX_ERRORS = 25;

	private DiagnosisView() {
	}

	static @Nullable Extended find(Jobs jobs, UUID id, Values values) {
		return jobs.find(id)
			.flatMap((job) -> jobs.diagnose(id).map((diagnosis) -> of(job, diagnosis, values)))
			.orElse(null);
	}

	private static Extended of(JobDetails job, JobDiagnosis diagnosis, Values values) {
		return new Extended(JobDescriptors.details(job, diagnosis.steps().items(), diagnosis.timeline().items(),
				MAX_ERRORS, values))
			.with("dismissed", job.isDismissed())
			.with("postponements", job.postponements())
			.with("failureJob", job.failureJob())
			.with("failureOf", job.failureOf())
			.with("compensated", job.isCompensated())
			.with("stepsCapped", diagnosis.steps().capped())
			.with("timelineCapped", diagnosis.timeline().capped())
			.with("errorsCapped", job.errors().size() > MAX_ERRORS)
			.with("node", diagnosis.node())
			.with("holds", diagnosis.holds().stream().map((hold) -> Hold.of(hold, values)).toList())
			.with("failedAttempts",
					diagnosis.failedAttempts().items().stream().map((failure) -> Failure.of(failure, values)).toList())
			.with("children", Children.of(diagnosis, values));
	}

	private record Hold(String kind, @Nullable String name, @Nullable Object filter, @Nullable Object concurrencyKey,
			@Nullable Integer limit, @Nullable UUID jobId, @Nullable Instant until) {

		static Hold of(JobHold hold, Values values) {
			return new Hold(hold.kind(), hold.name(), values.filter(hold.filter()),
					values.text("concurrencyKey", hold.concurrencyKey()), hold.limit(), hold.jobId(), hold.until());
		}

	}

	private record Failure(int attempt, Instant at, @Nullable String node, @Nullable String cause, List<String> log,
			long droppedLines) {

		static Failure of(FailedAttempt failure, Values values) {
			List<String> log = failure.log()
				.stream()
				.map((line) -> String.valueOf(values.text("error.log", line)))
				.toList();
			return new Failure(failure.attempt(), failure.at(), failure.node(), failure.cause(), log,
					failure.droppedLines());
		}

	}

	private record Children(Map<String, Long> counts, boolean countsCapped, List<Child> items, boolean capped) {

		static Children of(JobDiagnosis diagnosis, Values values) {
			Map<String, Long> counts = new LinkedHashMap<>();
			diagnosis.childCounts().forEach((state, count) -> counts.put(state.label(), count));
			long total = counts.values().stream().mapToLong(Long::longValue).sum();
			return new Children(counts, total >= Jobs.COUNT_LIMIT,
					diagnosis.children().items().stream().map((child) -> Child.of(child, values)).toList(),
					diagnosis.children().capped());
		}

	}

	private record Child(UUID id, String name, String state, @Nullable String errorType,
			@Nullable Object errorMessage) {

		static Child of(ChildJob child, Values values) {
			return new Child(child.id(), child.name(), child.state().label(), child.errorType(),
					values.text("error.message", child.errorMessage()));
		}

	}

}
