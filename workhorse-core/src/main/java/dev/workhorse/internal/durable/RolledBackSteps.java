package dev.workhorse.internal.durable;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import dev.workhorse.PrintableText;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once for each job type whose failure handler misses a step because of a rollback.
 * That is right for a step that only wrote to the database, so it cannot be refused.
 */
final class RolledBackSteps {

	private static final Logger logger = LoggerFactory.getLogger(RolledBackSteps.class);

	private final CallerTransaction transaction;

	private final Predicate<String> hasFailureHandler;

	private final Set<String> reportedTypes = ConcurrentHashMap.newKeySet();

	RolledBackSteps(CallerTransaction transaction, Predicate<String> hasFailureHandler) {
		this.transaction = transaction;
		this.hasFailureHandler = hasFailureHandler;
	}

	/**
	 * Watch a checkpoint that was just stored.
	 */
	void watch(String type, String step) {
		if (this.transaction.isActive() && !this.reportedTypes.contains(type) && this.hasFailureHandler.test(type)) {
			this.transaction.afterRollback(() -> report(type, step));
		}
	}

	private void report(String type, String step) {
		if (this.reportedTypes.add(type)) {
			logger.warn("Checkpoint '{}' of job type '{}' was rolled back with the handler's transaction, so a retry "
					+ "repeats it and the failure handler cannot undo it. If it calls another system, remove the "
					+ "transaction from the handler, or make the step a child job", PrintableText.of(step), type);
		}
	}

}
