package dev.workhorse.internal.liveness;

import java.sql.SQLException;
import java.util.Set;
import java.util.function.Supplier;

import dev.workhorse.internal.loop.Deadline;
import dev.workhorse.internal.sql.DatabaseFailure;
import dev.workhorse.internal.sql.IdleTransactionLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.transaction.TransactionSystemException;

/**
 * Keeps the {@link IdleTransactionLimit} from failing the start of a node that has only
 * paused, as in a debugger. Loops need no such help, because they try again anyway.
 */
public final class PausedNode {

	private static final Logger logger = LoggerFactory.getLogger(PausedNode.class);

	/**
	 * The server's own state, and those of a driver that finds the connection closed
	 * before it has read that.
	 */
	private static final Set<String> ENDED_SESSION_SQL_STATES = Set.of("25P03", "08003", "08006");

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
			if (!limit.hasPassed() || !hasLostItsSession(ex)) {
				throw ex;
			}
			logger.info("Trying again, because the database has ended a transaction, as after a pause of this node: {}",
					DatabaseFailure.cause(ex));
			return work.get();
		}
	}

	private static boolean hasLostItsSession(@Nullable Throwable failure) {
		if (failure instanceof SQLException sql
				&& ENDED_SESSION_SQL_STATES.contains(String.valueOf(sql.getSQLState()))) {
			return true;
		}
		// The rollback fails too, and then hides the first failure.
		if (failure instanceof TransactionSystemException rollback
				&& hasLostItsSession(rollback.getApplicationException())) {
			return true;
		}
		return failure != null && hasLostItsSession(failure.getCause());
	}

}
