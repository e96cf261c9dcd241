package dev.workhorse.internal.workflow;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.workflow.Workflows;
import org.jspecify.annotations.Nullable;

/**
 * The workflows of one job store. Passes each call to the part that implements it.
 */
public final class PostgresWorkflows implements Workflows {

	private final JobResults results;

	public PostgresWorkflows(JobResults results) {
		this.results = results;
	}

	@Override
	public <T> @Nullable T await(UUID jobId, Class<T> type, Duration timeout) {
		return this.results.await(jobId, type, timeout);
	}

	@Override
	public <T> CompletableFuture<@Nullable T> awaitAsync(UUID jobId, Class<T> type, Duration timeout) {
		return this.results.awaitAsync(jobId, type, timeout);
	}

}
