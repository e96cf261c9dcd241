package dev.workhorse.internal.operations.start;

import java.util.UUID;

import dev.workhorse.operations.Audit;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request to start a job.
 *
 * @param requestId the id that makes the request safe to repeat
 * @param type the job type
 * @param payload the payload as JSON text
 * @param original the job to copy, or {@code null} for a new job
 * @param onlyIfDeadLetter whether to refuse the copy unless the original is still a dead
 * letter that nobody has dismissed
 * @param releaseKeyOf the job whose key to release if that job holds the payload's key
 * @param audit who starts the job, and why
 */
public record StartRequest(String requestId, String type, String payload, @Nullable UUID original,
		boolean onlyIfDeadLetter, @Nullable UUID releaseKeyOf, Audit audit) {
}
