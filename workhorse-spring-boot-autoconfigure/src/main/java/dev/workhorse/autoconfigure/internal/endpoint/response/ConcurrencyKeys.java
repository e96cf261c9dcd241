package dev.workhorse.autoconfigure.internal.endpoint.response;

import java.util.UUID;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.autoconfigure.internal.endpoint.route.ValueMasker;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.start.Inheritance;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

/**
 * Reads the concurrency keys of jobs in the current job store. Mask a key before you put
 * it into a response.
 */
public final class ConcurrencyKeys {

	private final Workhorse workhorse;

	public ConcurrencyKeys(Workhorse workhorse) {
		this.workhorse = workhorse;
	}

	/**
	 * Whether the caller sees this key as it is, and so may search by it. The page cannot
	 * tell, because the application chooses the mask.
	 */
	public static boolean isVisible(@Nullable String key, ValueMasker masker) {
		return key != null && masker.isUnmasked("concurrencyKey", key);
	}

	/**
	 * Return the key of a job, or {@code null} if it has none, or was erased or removed.
	 */
	public @Nullable String of(UUID jobId) {
		try {
			return Internals.of(this.workhorse)
				.jobStarts()
				.inheritanceOf(jobId)
				.map(Inheritance::concurrencyKey)
				.orElse(null);
		}
		catch (InvalidRequestException ex) {
			// The job's options are read with its key. If this release cannot parse them,
			// the rest of the job must still be shown.
			return null;
		}
	}

}
