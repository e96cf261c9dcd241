package dev.workhorse.internal.operations.start;

import java.util.ArrayList;
import java.util.List;

import dev.workhorse.EnqueueOptions;
import org.jspecify.annotations.Nullable;

/**
 * The choices of an operator about where and how a job runs.
 *
 * @param queue the queue of a new job, or {@code null} for that of its type
 * @param concurrencyKey the concurrency key of a new job
 * @param keepOptions whether a copy keeps the attempts, retry policy, timeout and
 * priority of its original, or {@code null} if the request does not say
 */
public record StartOptions(@Nullable String queue, @Nullable String concurrencyKey, @Nullable Boolean keepOptions) {

	static final StartOptions NONE = new StartOptions(null, null, null);

	boolean keepsOptions() {
		return !Boolean.FALSE.equals(this.keepOptions);
	}

	EnqueueOptions.Schedulable addTo(EnqueueOptions.Schedulable options) {
		EnqueueOptions.Schedulable placed = (this.queue != null) ? options.queue(this.queue) : options;
		return (this.concurrencyKey != null) ? placed.concurrencyKey(this.concurrencyKey) : placed;
	}

	/**
	 * List only the choices that were made, so that a request without any still matches
	 * the hashes that were stored before these choices existed.
	 */
	List<String> content() {
		List<String> content = new ArrayList<>();
		if (this.queue != null) {
			content.add("queue=" + this.queue);
		}
		if (this.concurrencyKey != null) {
			content.add("concurrencyKey=" + this.concurrencyKey);
		}
		if (Boolean.TRUE.equals(this.keepOptions)) {
			content.add("keepOptions");
		}
		return content;
	}

}
