package dev.workhorse.handler;

import org.jspecify.annotations.Nullable;

/**
 * Runs the jobs of one type. {@link JobHandler} methods are adapted to this type;
 * implement it directly to register a handler without Spring.
 *
 * @param <P> the type of the payload
 */
@FunctionalInterface
public interface Handler<P extends @Nullable Object> {

	/**
	 * Run one attempt.
	 * @param payload the payload, read as the declared type; {@code null} only if the job
	 * was enqueued without one
	 * @param context the running attempt
	 * @return the result to store, or {@code null} for none
	 * @throws Exception if the attempt failed
	 */
	@Nullable Object handle(P payload, JobContext context) throws Exception;

}
