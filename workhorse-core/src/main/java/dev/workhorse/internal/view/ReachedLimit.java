package dev.workhorse.internal.view;

import java.time.Duration;
import java.time.Instant;

import dev.workhorse.operations.JobHold;
import org.jspecify.annotations.Nullable;

/**
 * The page's details of a limit that blocks a job, beyond its {@link JobHold}.
 *
 * @param period the period of a rate
 * @param overriddenBy who has overridden the limit of the job's key
 * @param overriddenUntil when that override ends, if it does
 */
public record ReachedLimit(@Nullable Duration period, @Nullable String overriddenBy,
		@Nullable Instant overriddenUntil) {

	/**
	 * Return the limit behind a hold, or {@code null} if it is about something else.
	 */
	public static @Nullable ReachedLimit of(JobHold hold) {
		return (hold instanceof Source source) ? source.reachedLimit() : null;
	}

	/**
	 * A hold that may be about a limit.
	 */
	public interface Source {

		@Nullable ReachedLimit reachedLimit();

	}

}
