package dev.workhorse.internal.workflow;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.operations.Page;
import dev.workhorse.workflow.SignalOptions;
import dev.workhorse.workflow.SignalOutcome;
import dev.workhorse.workflow.SignalWait;
import dev.workhorse.workflow.Workflows;
import org.jspecify.annotations.Nullable;

/**
 * The workflows of one job store. Passes each call to the part that implements it.
 */
public final class PostgresWorkflows implements Workflows {

	private final JobResults results;

	private final PostgresSignals signals;

	public PostgresWorkflows(JobResults results, PostgresSignals signals) {
		this.results = results;
		this.signals = signals;
	}

	@Override
	public <T> @Nullable T await(UUID jobId, Class<T> type, Duration timeout) {
		return this.results.await(jobId, type, timeout);
	}

	@Override
	public <T> CompletableFuture<@Nullable T> awaitAsync(UUID jobId, Class<T> type, Duration timeout) {
		return this.results.awaitAsync(jobId, type, timeout);
	}

	@Override
	public SignalOutcome signal(UUID jobId, String name, @Nullable Object payload, SignalOptions options) {
		return this.signals.send(jobId, name, payload, options);
	}

	@Override
	public Page<SignalWait> signalWaits(@Nullable String after, int most) {
		return this.signals.waits().list(after, most);
	}

	@Override
	public Optional<SignalWait> signalWait(UUID jobId) {
		return this.signals.waits().find(jobId);
	}

}
