package dev.workhorse.autoconfigure.internal.golive;

import java.util.Collections;
import java.util.List;
import java.util.Map;

import dev.workhorse.autoconfigure.internal.handler.JobHandlerBeans;
import dev.workhorse.internal.setup.LocalNode;
import org.jspecify.annotations.Nullable;

/**
 * The transactional handlers of one queue cannot take all connections of the pool.
 */
final class PoolCheck extends Check {

	private static final int FOR_REQUESTS = 10;

	/** What the worker needs of a pool that it shares with the application. */
	private static final int FOR_WORKER = 5;

	PoolCheck() {
		super("pool", "See that your pool has more connections than any queue has slots.");
	}

	@Override
	@Nullable Finding run(Facts facts) {
		LocalNode node = facts.node();
		if (!node.runsJobs() || node.concurrencyByQueue().isEmpty() || !hasTransactionalHandler(facts)) {
			return null;
		}
		Map.Entry<String, Integer> queue = Collections.max(node.concurrencyByQueue().entrySet(),
				Map.Entry.comparingByValue());
		PoolSize pool = PoolSize.of(node.pools().application(), facts.application());
		String sizes = "The pool has %d connections, and queue '%s' runs %d jobs at once.".formatted(pool.max(),
				queue.getKey(), queue.getValue());
		if (pool.max() > queue.getValue()) {
			return Finding.met(sizes);
		}
		int size = queue.getValue() + FOR_REQUESTS + ((node.pools().own().isEmpty()) ? FOR_WORKER : 0);
		Fix fix = Fix.of("Raise the pool to " + size + " connections, or to " + (size + queue.getValue())
				+ " if handlers need two each.");
		return Finding.open(
				sizes + " Transactional handlers can take them all. Requests then wait, and so do handlers that "
						+ "reach REQUIRES_NEW.",
				(pool.property() != null)
						? fix.and(Fix.of("For Spring Boot's pool, set %s.", pool.property() + "=" + size)) : fix);
	}

	private static boolean hasTransactionalHandler(Facts facts) {
		List<JobHandlerBeans> annotated = facts.application().beans(JobHandlerBeans.class);
		return facts.node()
			.handlers()
			.stream()
			.anyMatch((handler) -> handler.transactional()
					|| annotated.stream().anyMatch((beans) -> beans.declaresTransaction(handler.type())));
	}

}
