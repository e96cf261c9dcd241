package dev.workhorse.handler;

import java.time.Duration;

import dev.workhorse.internal.api.Bounds;
import org.jspecify.annotations.Nullable;

/**
 * Overrides how long one handler's finished jobs are kept. The retention is fixed when a
 * job ends, so a change affects only jobs that end later. With zero, the next cleanup
 * removes the job.
 *
 * @param succeeded how long succeeded jobs are kept, or {@code null} for the configured
 * default
 * @param failed how long dead letters are kept, or {@code null} for the configured
 * default
 * @param cancelled how long cancelled jobs are kept, or {@code null} for the configured
 * default
 */
public record HandlerRetention(@Nullable Duration succeeded, @Nullable Duration failed, @Nullable Duration cancelled) {

	/**
	 * Overrides nothing, so that the configured {@code workhorse.retention} settings
	 * apply.
	 */
	public static final HandlerRetention CONFIGURED = new HandlerRetention(null, null, null);

	/**
	 * Create a retention.
	 * @param succeeded how long succeeded jobs are kept, or {@code null} for the
	 * configured default
	 * @param failed how long dead letters are kept, or {@code null} for the configured
	 * default
	 * @param cancelled how long cancelled jobs are kept, or {@code null} for the
	 * configured default
	 * @throws dev.workhorse.InvalidRequestException if a time is out of bounds
	 */
	public HandlerRetention {
		requireValidRetention("succeededRetention", succeeded);
		requireValidRetention("failedRetention", failed);
		requireValidRetention("cancelledRetention", cancelled);
	}

	private static void requireValidRetention(String field, @Nullable Duration value) {
		if (value != null) {
			Bounds.retention(field, value);
		}
	}

}
