package dev.workhorse.handler;

import java.time.Duration;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.Bounds;
import org.jspecify.annotations.Nullable;

/**
 * A batch handler with its settings: the maximum batch size, and how long due jobs wait
 * for a batch to fill.
 *
 * @see HandlerDefinition#batching()
 */
public final class Batching {

	private static final Duration MAX_LINGER = Duration.ofSeconds(60);

	private final BatchHandler<@Nullable Object> handler;

	private final int size;

	private final Duration linger;

	@SuppressWarnings("unchecked")
	Batching(BatchHandler<?> handler, int size, Duration linger) {
		if (size < 2 || size > Bounds.MAX_BATCH) {
			throw new InvalidRequestException("batch", "2 to 1,000 jobs", Integer.toString(size));
		}
		if (linger.isNegative() || linger.compareTo(MAX_LINGER) > 0) {
			throw new InvalidRequestException("linger", "0 to 60 seconds", linger.toString());
		}
		this.handler = (BatchHandler<@Nullable Object>) handler;
		this.size = size;
		this.linger = linger;
	}

	/**
	 * Return the handler that processes several jobs in one call.
	 * @return the handler
	 */
	public BatchHandler<@Nullable Object> handler() {
		return this.handler;
	}

	/**
	 * Return the maximum number of jobs in a call.
	 * @return 2 to 1,000
	 */
	public int size() {
		return this.size;
	}

	/**
	 * Return how long a due job waits for a full batch.
	 * @return 0 to 60 seconds
	 */
	public Duration linger() {
		return this.linger;
	}

	/**
	 * A placeholder for the single-job {@link Handler} that every
	 * {@link HandlerDefinition} must have. It throws if it is called.
	 *
	 * @param handler the batch handler
	 */
	record OnlyBatches(BatchHandler<?> handler) implements Handler<Object> {

		@Override
		public Object handle(Object payload, JobContext context) {
			throw new UnsupportedOperationException(this + " takes batches; call batching().handler()");
		}

		@Override
		public String toString() {
			return this.handler.toString();
		}

	}

}
