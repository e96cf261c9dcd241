package dev.workhorse.internal.liveness;

import java.util.function.Supplier;

import dev.workhorse.internal.loop.Deadline;
import dev.workhorse.internal.sql.ConnectionFailures;
import dev.workhorse.internal.sql.DatabaseFailure;
import dev.workhorse.internal.sql.IdleTransactionLimit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link IdleTransactionLimit} from failing the start of a node that has only
 * paused, as in a debugger. Loops need no such help, because they try again anyway.
 */
public final class PausedNode {

	private static final Logger logger = LoggerFactory.getLogger(PausedNode.class);

	private PausedNode() {
	}

	/**
	 * Run work that can be repeated, and run it once more if the limit may have ended its
	 * transaction.
	 */
	public static void repeatIfEnded(Runnable work) {
		repeatIfEnded(() -> {
			work.run();
			return true;
		});
	}

	/**
	 * Do the same for work that has a result.
	 */
	public static <T> T repeatIfEnded(Supplier<T> work) {
		Deadline limit = Deadline.after(IdleTransactionLimit.LIMIT);
		try {
			return work.get();
		}
		catch (RuntimeException ex) {
			if (!limit.hasPassed() || !ConnectionFailures.wasLost(ex)) {
				throw ex;
			}
			logger.info("Trying again, because the database has ended a transaction, as after a pause of this node: {}",
					DatabaseFailure.cause(ex));
			return work.get();
		}
	}

}
