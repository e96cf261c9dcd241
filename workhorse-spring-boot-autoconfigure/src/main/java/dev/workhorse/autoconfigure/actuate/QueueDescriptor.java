package dev.workhorse.autoconfigure.actuate;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import dev.workhorse.operations.PausedQueue;
import dev.workhorse.operations.UnhandledType;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A queue as it is now.
 *
 * @param queue the queue
 * @param jobs live jobs by state
 * @param readySince since when the longest waiting due job is due; absent if none is
 * @param paused who paused it, when and why; absent if it is not paused
 * @param unhandled due jobs that no living node would take
 * @param nodes the names of the living nodes that work on it
 */
@SuppressWarnings("InlineMeSuggester")
public record QueueDescriptor(String queue, Map<String, CountDescriptor> jobs, @Nullable Instant readySince,
		@Nullable PausedQueue paused, List<UnhandledType> unhandled,
		List<String> nodes) implements OperationResponseBody {

	/**
	 * Describe a queue without the time of its oldest due job.
	 * @param queue the queue
	 * @param jobs live jobs by state
	 * @param paused who paused it, when and why; absent if it is not paused
	 * @param unhandled due jobs that no living node would take
	 * @param nodes the names of the living nodes that work on it
	 * @deprecated use the canonical constructor
	 */
	@Deprecated(since = "0.1.0")
	public QueueDescriptor(String queue, Map<String, CountDescriptor> jobs, @Nullable PausedQueue paused,
			List<UnhandledType> unhandled, List<String> nodes) {
		this(queue, jobs, null, paused, unhandled, nodes);
	}

}
