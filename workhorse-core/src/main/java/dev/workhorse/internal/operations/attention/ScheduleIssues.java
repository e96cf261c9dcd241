package dev.workhorse.internal.operations.attention;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import dev.workhorse.internal.recurring.TroubledSchedules;
import dev.workhorse.internal.recurring.TroubledSchedules.Trouble;
import dev.workhorse.internal.recurring.TroubledSchedules.Troubled;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.ErrorGroup;
import dev.workhorse.operations.Issue;
import dev.workhorse.recurring.RecurringJob;
import org.jspecify.annotations.Nullable;

/**
 * Finds the recurring jobs that do not start or do not succeed.
 */
final class ScheduleIssues {

	private static final String KIND = "recurring";

	private ScheduleIssues() {
	}

	/**
	 * Find them.
	 * @param failing the latest error of those whose runs keep failing, by name
	 */
	static List<Issue> find(CallerTransaction transaction, Map<String, ErrorGroup> failing, int max) {
		return TroubledSchedules.find(transaction, failing.keySet(), max)
			.stream()
			.map((troubled) -> of(troubled, failing.get(troubled.job().name())))
			.toList();
	}

	private static Issue of(Troubled troubled, @Nullable ErrorGroup error) {
		RecurringJob job = troubled.job();
		if (troubled.trouble() == Trouble.TOO_FAR_AHEAD) {
			return about(job, " is planned too far ahead", null,
					"Was the database's clock set back? Run the recurring job now, which also plans it anew.");
		}
		if (troubled.trouble() == Trouble.UNATTENDED) {
			return about(job, " has no handler", null,
					"It misses each run. Start a worker for its type and queue, or remove the recurring job.");
		}
		if (job.unsuccessfulSince() != null) {
			String nextStep = (error != null)
					? "Repair the cause. Each run replaces the failing one, so no dead letter appears."
					: "Look at its last job to see why it fails, waits or still runs.";
			return about(job, " has not succeeded", job.unsuccessfulSince(), nextStep).from(error);
		}
		return about(job, " is overdue", job.nextTimes().stream().findFirst().orElse(null),
				"Start a worker that has its handler, or check the health of those that run. "
						+ "If no release declares it any more, remove it.");
	}

	private static FoundIssue about(RecurringJob job, String state, @Nullable Instant since, String nextStep) {
		return FoundIssue.error(KIND, job.name() + state, nextStep).at(job.queue(), job.type(), since).from(job);
	}

}
