package dev.workhorse.autoconfigure.internal.endpoint.queue;

import java.util.UUID;

import dev.workhorse.autoconfigure.internal.endpoint.response.ConcurrencyKeys;
import dev.workhorse.autoconfigure.internal.endpoint.route.Parameters;
import dev.workhorse.autoconfigure.internal.endpoint.route.Refusal;
import dev.workhorse.autoconfigure.internal.endpoint.route.RouteRequest;
import dev.workhorse.internal.view.OperatorJobs;
import org.jspecify.annotations.Nullable;

/**
 * Reads the concurrency key that a request gives in {@code concurrencyKey}, or names by
 * one of its jobs in {@code keyOf}.
 */
final class RequestedKeys {

	private final OperatorJobs jobs;

	private final ConcurrencyKeys keys;

	RequestedKeys(OperatorJobs jobs, ConcurrencyKeys keys) {
		this.jobs = jobs;
		this.keys = keys;
	}

	/**
	 * Return the key, or {@code null} if the request has neither parameter.
	 * @param queue the queue that the job must be in, or {@code null} for any
	 */
	@Nullable String of(RouteRequest request, @Nullable String queue) {
		UUID jobId = request.get(Parameters.KEY_OF);
		if (jobId == null) {
			return request.get(Parameters.CONCURRENCY_KEY);
		}
		if (request.get(Parameters.CONCURRENCY_KEY) != null) {
			throw Refusal.of(Parameters.KEY_OF.name(), "cannot be combined with 'concurrencyKey'");
		}
		return ofJob(jobId, queue);
	}

	String ofJob(UUID jobId, @Nullable String queue) {
		String where = (queue != null) ? " in the queue '%s'".formatted(queue) : "";
		return this.jobs.find(jobId)
			.filter((job) -> queue == null || job.queue().equals(queue))
			.map((job) -> this.keys.of(jobId))
			.orElseThrow(() -> Refusal.of(Parameters.KEY_OF.name(),
					"must be the id of a job%s that has a concurrency key".formatted(where)));
	}

}
