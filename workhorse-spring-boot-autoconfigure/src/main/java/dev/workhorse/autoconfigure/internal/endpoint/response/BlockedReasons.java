package dev.workhorse.autoconfigure.internal.endpoint.response;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

import dev.workhorse.autoconfigure.internal.endpoint.descriptor.KeepsNulls;
import dev.workhorse.autoconfigure.internal.endpoint.route.ValueMasker;
import dev.workhorse.internal.operations.attention.Advice;
import dev.workhorse.internal.operations.attention.HeldIssues;
import dev.workhorse.internal.view.HeldStep;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.ReachedLimit;
import dev.workhorse.operations.JobHold;
import org.jspecify.annotations.Nullable;

/**
 * Describes why the jobs in a response are blocked from running, for the JSON member
 * {@code holds}. Event filters and concurrency keys are masked like payloads.
 */
public final class BlockedReasons {

	private final Map<UUID, List<JobHold>> reasonsByJobId;

	private final ValueMasker masker;

	private BlockedReasons(Map<UUID, List<JobHold>> byJob, ValueMasker masker) {
		this.reasonsByJobId = byJob;
		this.masker = masker;
	}

	/**
	 * Read the reasons why up to 1,000 jobs are blocked.
	 */
	public static BlockedReasons find(OperatorJobs jobs, Collection<UUID> jobIds, ValueMasker masker) {
		return new BlockedReasons(jobs.holds(jobIds), masker);
	}

	public List<BlockedReason> of(UUID jobId) {
		return describe(this.reasonsByJobId.getOrDefault(jobId, List.of()), this.masker);
	}

	public static List<BlockedReason> describe(List<JobHold> reasons, ValueMasker masker) {
		return reasons.stream()
			.map((reason) -> new BlockedReason(reason.kind(), reason.queue(), reason.name(),
					masker.maskEventFilter(reason.filter()), masker.maskText("concurrencyKey", reason.concurrencyKey()),
					reason.limit(), reason.jobId(), reason.until(), reason.count(), reason.isCapped(), reason.total(),
					reason.isGroup(), describeForPage(reason)))
			.toList();
	}

	private static @Nullable Map<String, String> describeForPage(JobHold reason) {
		HeldStep held = HeldStep.of(reason);
		if (held == null) {
			return describe(ReachedLimit.of(reason));
		}
		Advice advice = HeldIssues.advice(held);
		return Map.of("facts", advice.facts(), "step", advice.step(), "more", advice.more());
	}

	private static @Nullable Map<String, String> describe(@Nullable ReachedLimit limit) {
		if (limit == null) {
			return null;
		}
		Map<String, String> members = new TreeMap<>();
		Optional.ofNullable(limit.period()).ifPresent((period) -> members.put("period", period.toString()));
		Optional.ofNullable(limit.overriddenBy()).ifPresent((by) -> members.put("overriddenBy", by));
		Optional.ofNullable(limit.overriddenUntil()).ifPresent((end) -> members.put("overriddenUntil", end.toString()));
		return (members.isEmpty()) ? null : members;
	}

	/**
	 * The JSON form of a {@link JobHold}: one reason why a job is not running. Which
	 * components are set depends on the kind.
	 *
	 * @param kind what blocks the job
	 * @param queue the queue of the job
	 * @param name the name of the event, signal, step or schedule that the job waits for,
	 * or the job type of an unfinished prerequisite
	 * @param filter the values that an awaited event must have
	 * @param concurrencyKey the key that has reached its limit
	 * @param limit the limit, or the size of a batch
	 * @param jobId a job that this one waits for
	 * @param until when the wait ends
	 * @param count depending on the kind, the number of unfinished prerequisites, used
	 * attempts, postponements, or jobs that are ready for a batch
	 * @param capped whether the count is a lower bound
	 * @param total the number of all prerequisites, finished or not
	 * @param group whether the prerequisites are members of a group
	 * @param page the period of a rate, and who has overridden a limit until when; or why
	 * a job is held, and what to do
	 */
	public record BlockedReason(String kind, @Nullable String queue, @Nullable String name,
			@KeepsNulls @Nullable Object filter, @Nullable Object concurrencyKey, @Nullable Integer limit,
			@Nullable UUID jobId, @Nullable Instant until, @Nullable Long count, boolean capped, @Nullable Long total,
			boolean group, @Nullable Map<String, String> page) {
	}

}
