package dev.workhorse.internal.operations.attention;

import java.util.function.Supplier;

import dev.workhorse.internal.transaction.CallerTransaction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the queries that only explain issues. They are more likely to time out than those
 * that find the issues, and an issue matters more than its culprit.
 */
final class Explanations {

	private static final Logger logger = LoggerFactory.getLogger(Explanations.class);

	private Explanations() {
	}

	static <T> T readOrElse(CallerTransaction transaction, Supplier<T> explained, T unexplained) {
		try {
			return explained.get();
		}
		catch (RuntimeException ex) {
			// The caller must learn that its transaction can no longer commit.
			if (transaction.isAborted()) {
				throw ex;
			}
			logger.debug("Could not find the cause of an issue", ex);
			return unexplained;
		}
	}

}
