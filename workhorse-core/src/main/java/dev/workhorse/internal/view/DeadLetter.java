package dev.workhorse.internal.view;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A job that has failed permanently.
 *
 * @param id the job
 * @param queue the queue
 * @param type the job type
 * @param tags the tags, sorted
 * @param attempt how many attempts it had
 * @param failedAt when it failed
 * @param errorType the class of the last exception
 * @param errorMessage its message, possibly truncated
 * @param redriveOf the dead letter that this job is a redrive of, {@code null} for none
 * @param redrivenAs the jobs that run it again, oldest first
 * @param newerJob the newer job that has taken its dedupe or debounce key, {@code null}
 * for none; if there is one, this job cannot be run again, as that would undo the newer
 * request
 */
public record DeadLetter(UUID id, String queue, String type, List<String> tags, int attempt, Instant failedAt,
		@Nullable String errorType, @Nullable String errorMessage, @Nullable UUID redriveOf, List<UUID> redrivenAs,
		@Nullable UUID newerJob) {

}
