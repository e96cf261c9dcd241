package dev.workhorse.internal.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

import dev.workhorse.JobStoreException;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Refuses a commit to the job database that bypasses the transaction of a handler,
 * because each retry of the handler would repeat its writes.
 */
public final class SeparateCommits {

	private static final ThreadLocal<@Nullable Boolean> insideEffect = new ThreadLocal<>();

	private final OtherPools pools;

	private final String jobType;

	private final ManagerDescription manager;

	private final BooleanSupplier isHandlerRunning;

	private final BooleanSupplier isOnJobDatabase;

	/**
	 * Watch a handler's transaction.
	 * @param isOnJobDatabase tells whether that transaction is on the job database. It is
	 * asked last, because it makes a lazy {@code DataSource} connect.
	 */
	SeparateCommits(OtherPools pools, String jobType, ManagerDescription manager, BooleanSupplier isHandlerRunning,
			BooleanSupplier isOnJobDatabase) {
		this.pools = pools;
		this.jobType = jobType;
		this.manager = manager;
		this.isHandlerRunning = isHandlerRunning;
		this.isOnJobDatabase = isOnJobDatabase;
	}

	/**
	 * Let the work of an effect commit through any pool, since no retry repeats it.
	 */
	public static <T extends @Nullable Object> Callable<T> allowedIn(Callable<T> effect) {
		return () -> {
			Boolean outer = insideEffect.get();
			insideEffect.set(true);
			try {
				return effect.call();
			}
			finally {
				insideEffect.set(outer);
			}
		};
	}

	static void check(Transaction ending) {
		if (ending.isReadOnly()) {
			return;
		}
		for (SeparateCommits handler : ofHandlersExcept(ending)) {
			if (handler.pools.hasWritten(ending) && handler.isOnJobDatabase.getAsBoolean()) {
				throw handler.refusal(("it has written through a second pool, with %s; give that code the "
						+ "DataSource and the manager of the handler's transaction. For a separate commit, use "
						+ "job.effect, or REQUIRES_NEW with %s")
					.formatted(ending.manager().name(), handler.manager.nameOr("the handler's manager")));
			}
		}
	}

	// Nothing tells whether such a transaction has written.
	static void check(HiddenTransaction ending) {
		for (SeparateCommits handler : ofHandlersExcept(null)) {
			if (ending.mayBeOnJobDatabase(handler.pools) && handler.isOnJobDatabase.getAsBoolean()) {
				throw handler.refusal(ending.describeWithCure());
			}
		}
	}

	/**
	 * Whether a transaction is that of a running handler, outside the work of an effect.
	 */
	static boolean areRefusedBeside(Transaction transaction) {
		return insideEffect.get() == null && isOfRunningHandler(transaction);
	}

	static boolean isOfRunningHandler(Transaction transaction) {
		SeparateCommits handler = transaction.separateCommits;
		return handler != null && transaction.isOpen() && handler.isHandlerRunning.getAsBoolean();
	}

	// Leaves out suspended transactions: their handlers have asked for a separate commit.
	private static List<SeparateCommits> ofHandlersExcept(@Nullable Transaction ending) {
		List<SeparateCommits> found = new ArrayList<>();
		for (Transaction other : Transaction.ofThread()) {
			SeparateCommits handler = other.separateCommits;
			if (handler != null && !other.equals(ending) && areRefusedBeside(other)
					&& TransactionSynchronizationManager.getResourceMap().containsValue(other.connection.holder())) {
				found.add(handler);
			}
		}
		return found;
	}

	private JobStoreException refusal(String causeAndCure) {
		return new JobStoreException(
				("The handler of '%s' cannot commit outside its own transaction, because each retry would write "
						+ "again: %s")
					.formatted(this.jobType, causeAndCure),
				null);
	}

}
