package dev.workhorse.internal.workflow;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.workflow.AwaitTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Lets callers wait for the result of a job.
 */
public final class JobResults {

	private static final Duration MAX_TIMEOUT = Duration.ofHours(1);

	private final CallerTransaction transaction;

	private final AwaitedJobs awaited;

	private final PayloadCodec codec;

	private final Listeners listeners;

	public JobResults(CallerTransaction transaction, AwaitedJobs awaited, PayloadCodec codec, Listeners listeners) {
		this.listeners = listeners;
		this.transaction = transaction;
		this.awaited = awaited;
		this.codec = codec;
	}

	<T> @Nullable T await(UUID jobId, Class<T> type, Duration requested) {
		validateAwait(jobId, type, requested);
		Duration timeout = (requested.isNegative()) ? Duration.ZERO : requested;
		long start = System.nanoTime();
		CompletableFuture<EndedJob> ended = this.awaited.register(jobId);
		EndedJob job = null;
		try {
			// Read once on the caller's thread, so that a job that has already ended is
			// found however short the timeout is.
			job = readNow(jobId);
			if (job == null) {
				job = ended.get(start + timeout.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
			}
			return job.resultAs(type, this.codec);
		}
		catch (TimeoutException ex) {
			throw new AwaitTimeoutException(jobId, timeout);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new CancellationException("Interrupted while waiting for job " + jobId);
		}
		catch (ExecutionException ex) {
			throw new CompletionException(ex.getCause());
		}
		finally {
			ended.cancel(false);
			notifyAwaitEnd(jobId, start, job != null);
		}
	}

	private void notifyAwaitEnd(UUID jobId, long start, boolean ended) {
		Duration waited = Duration.ofNanos(System.nanoTime() - start);
		this.listeners.tell((listener) -> listener.onAwaitEnd(jobId, waited, ended));
	}

	/**
	 * Read how a job, or its latest replacement, has ended. Returns {@code null} if it
	 * has not ended yet.
	 */
	private @Nullable EndedJob readNow(UUID jobId) {
		EndedJob job = find(jobId);
		while (job != null && job.newerId() != null) {
			job = find(job.newerId());
		}
		return job;
	}

	private @Nullable EndedJob find(UUID jobId) {
		List<EndedJob> found = this.transaction.onPrimary()
			.execute((session) -> EndedJob.find(session.jdbc().withGenericPlans(), List.of(jobId)));
		return (found.isEmpty()) ? null : found.get(0);
	}

	<T> CompletableFuture<@Nullable T> awaitAsync(UUID jobId, Class<T> type, Duration timeout) {
		validateAwait(jobId, type, timeout);
		// The timeout below would always come before the first query.
		if (timeout.compareTo(Duration.ofMillis(1)) < 0) {
			return CompletableFuture.<@Nullable T>supplyAsync(() -> await(jobId, type, timeout),
					ResultThreads.EXECUTOR);
		}
		long start = System.nanoTime();
		CompletableFuture<EndedJob> ended = this.awaited.register(jobId)
			.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
		// Complete on another thread, so that the caller's dependent stages cannot block
		// the polling loop.
		CompletableFuture<@Nullable T> result = ended.<@Nullable T>handleAsync((job, failure) -> {
			if (failure instanceof TimeoutException) {
				throw new AwaitTimeoutException(jobId, timeout);
			}
			if (failure != null) {
				throw new CompletionException(failure);
			}
			return job.resultAs(type, this.codec);
		}, ResultThreads.EXECUTOR);
		CompletableFuture<?> unused = result.whenComplete((value, failure) -> {
			ended.cancel(false);
			notifyAwaitEnd(jobId, start, !ended.isCompletedExceptionally());
		});
		this.awaited.readSoon(jobId);
		return result;
	}

	private void validateAwait(@Nullable UUID jobId, @Nullable Class<?> type, @Nullable Duration timeout) {
		if (jobId == null) {
			throw new InvalidRequestException("jobId", "the id of a job", "null");
		}
		if (type == null) {
			throw new InvalidRequestException("type", "the class of the result, or Void.class", "null");
		}
		if (timeout == null || timeout.compareTo(MAX_TIMEOUT) > 0) {
			throw new InvalidRequestException("timeout", "at most 1 hour", String.valueOf(timeout));
		}
		if (this.transaction.isActive()) {
			throw new IllegalStateException("Cannot wait for job " + jobId
					+ " inside a transaction, because workers see only committed jobs; wait after it has ended");
		}
	}

}
