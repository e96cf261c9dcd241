package dev.workhorse.operations;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * Implementations of {@link JobSummary} and {@link JobDetails} for their deprecated
 * factory and copy methods.
 */
final class JobValues {

	private JobValues() {
	}

	/**
	 * The result of {@link JobSummary#of}.
	 *
	 * @param id the job
	 * @param queue the queue
	 * @param type the job type
	 * @param state the state
	 * @param priority the priority
	 * @param attempt the number of the attempt
	 * @param tags the tags
	 * @param createdAt when it was accepted
	 * @param runAt when it is due
	 * @param finishedAt when it finished
	 */
	record Summary(UUID id, String queue, String type, JobState state, int priority, int attempt, List<String> tags,
			Instant createdAt, @Nullable Instant runAt, @Nullable Instant finishedAt) implements JobSummary {

	}

	/**
	 * The result of {@link JobDetails#of} and {@link JobDetails#withErrors}.
	 *
	 * @param id the job
	 * @param queue the queue
	 * @param type the job type
	 * @param state the state
	 * @param priority the priority
	 * @param attempt the number of the attempt
	 * @param maxAttempts the max number of attempts
	 * @param tags the tags
	 * @param createdAt when it was accepted
	 * @param runAt when it is due
	 * @param startedAt when its last attempt started
	 * @param finishedAt when it finished
	 * @param payload the payload
	 * @param result the result
	 * @param redriveOf the dead letter it runs again
	 * @param parentId the parent id
	 * @param progress the progress
	 * @param errors the errors
	 * @param redrivenAs the jobs that run it again
	 * @param newerJob the newer job that has taken over this job's key
	 * @param key the key
	 */
	record Details(UUID id, String queue, String type, JobState state, int priority, int attempt, int maxAttempts,
			List<String> tags, Instant createdAt, @Nullable Instant runAt, @Nullable Instant startedAt,
			@Nullable Instant finishedAt, String payload, @Nullable String result, @Nullable UUID redriveOf,
			@Nullable UUID parentId, @Nullable String progress, List<AttemptError> errors, List<UUID> redrivenAs,
			@Nullable UUID newerJob, @Nullable LiveKey key) implements JobDetails {

	}

}
