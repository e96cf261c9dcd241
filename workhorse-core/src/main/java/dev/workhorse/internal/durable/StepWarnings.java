package dev.workhorse.internal.durable;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import dev.workhorse.PrintableText;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once for each job type of a checkpoint that a rollback would repeat. That is
 * right for a step that only writes to the database, so it cannot be refused.
 */
public final class StepWarnings {

	private static final Logger logger = LoggerFactory.getLogger(StepWarnings.class);

	private static final String CURE = "If it calls another system, use job.effect instead of job.checkpoint";

	private final CallerTransaction transaction;

	private final Predicate<String> hasFailureHandler;

	private final Set<String> reportedTypes = ConcurrentHashMap.newKeySet();

	private final Set<String> typesWithRequests = ConcurrentHashMap.newKeySet();

	/**
	 * Create the warnings of a job store.
	 * @param hasFailureHandler tests a job type
	 */
	public StepWarnings(CallerTransaction transaction, Predicate<String> hasFailureHandler) {
		this.transaction = transaction;
		this.hasFailureHandler = hasFailureHandler;
	}

	/**
	 * Check a checkpoint before its work runs.
	 * @param transactional whether the handler has asked for the job's transaction. It is
	 * then warned only at a rollback, unless a failure handler depends on its steps.
	 */
	void beforeCheckpoint(String type, String step, boolean transactional) {
		if (this.reportedTypes.contains(type) || !this.transaction.isActive()) {
			return;
		}
		if (this.hasFailureHandler.test(type)) {
			report(type, step,
					"is part of a transaction, so a rollback repeats it and hides it from the failure handler");
		}
		else if (!transactional) {
			report(type, step, "is part of a transaction that the handler has not asked for with transactional = true, "
					+ "and a rollback repeats it");
		}
	}

	/**
	 * Watch a checkpoint that was just stored.
	 */
	void afterCheckpoint(String type, String step) {
		if (!this.reportedTypes.contains(type)) {
			this.transaction
				.afterRollback(() -> report(type, step, "was rolled back with its transaction, so a retry repeats it"));
		}
	}

	/**
	 * Warn of an effect whose work has enqueued or emitted in the handler's transaction.
	 */
	void requestInEffect(String type, String step) {
		if (this.typesWithRequests.add(type)) {
			logger.warn("Effect '{}' of job type '{}' enqueues or emits in the handler's transaction. A rollback loses "
					+ "that request, and the effect does not run again; make the request in job.checkpoint instead",
					PrintableText.of(step), type);
		}
	}

	private void report(String type, String step, String danger) {
		if (this.reportedTypes.add(type)) {
			logger.warn("Checkpoint '{}' of job type '{}' {}. {}", PrintableText.of(step), type, danger, CURE);
		}
	}

}
