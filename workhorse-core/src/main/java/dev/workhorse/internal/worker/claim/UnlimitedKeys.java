package dev.workhorse.internal.worker.claim;

import dev.workhorse.JobField;
import dev.workhorse.PrintableText;
import dev.workhorse.internal.observation.Once;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of a concurrency key in a queue that does not limit its keys. Only a worker can
 * tell, because the node that accepts a job need not know the limits.
 */
final class UnlimitedKeys {

	private static final Logger logger = LoggerFactory.getLogger(UnlimitedKeys.class);

	private final Once queues = new Once();

	void check(ClaimedJob job, QueueSettings settings) {
		if (!settings.ofKey().exist() && job.options().isGiven(JobField.CONCURRENCY_KEY)
				&& this.queues.isFirst(job.queue())) {
			String queue = PrintableText.of(job.queue());
			logger.warn("A job of type '{}' has a concurrency key, which limits nothing in queue '{}'. Set "
					+ "workhorse.worker.queues.{}.concurrency-per-key, rate-limit-per-key or ordered, or leave out the key",
					PrintableText.of(job.type()), queue, queue);
		}
	}

}
