package dev.workhorse.internal.operations.start;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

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
 * @param options where and how the job runs
 */
public record StartRequest(String requestId, String type, String payload, @Nullable UUID original,
		boolean onlyIfDeadLetter, @Nullable UUID releaseKeyOf, Audit audit, StartOptions options) {

	public StartRequest(String requestId, String type, String payload, @Nullable UUID original,
			boolean onlyIfDeadLetter, @Nullable UUID releaseKeyOf, Audit audit) {
		this(requestId, type, payload, original, onlyIfDeadLetter, releaseKeyOf, audit, StartOptions.NONE);
	}

	/**
	 * List the values that must be equal in a repeat of this request.
	 */
	List<String> content() {
		return Stream
			.concat(Stream.of(this.type, String.valueOf(this.original), this.payload), this.options.content().stream())
			.toList();
	}

}
