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

	private final BooleanSupplier isHandlerRunning;

	SeparateCommits(OtherPools pools, String jobType, BooleanSupplier isHandlerRunning) {
		this.pools = pools;
		this.jobType = jobType;
		this.isHandlerRunning = isHandlerRunning;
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

	static void check(Transaction ending, ManagerDescription manager) {
		if (ending.isReadOnly()) {
			return;
		}
		for (SeparateCommits handler : ofHandlersExcept(ending)) {
			if (handler.pools.hasWritten(ending)) {
				throw handler.refusal(("it has written through a second pool, with %s; give that code the "
						+ "DataSource of the jobs. For a separate commit, use job.effect, or REQUIRES_NEW with the "
						+ "manager of the jobs' DataSource")
					.formatted(manager.name()));
			}
		}
	}

	// Nothing tells whether such a transaction has written.
	static void check(HiddenTransaction ending) {
		for (SeparateCommits handler : ofHandlersExcept(null)) {
			if (ending.mayBeOnJobDatabase(handler.pools)) {
				throw handler.refusal(ending.describeWithCure());
			}
		}
	}

	// Leaves out suspended transactions: their handlers have asked for a separate commit.
	private static List<SeparateCommits> ofHandlersExcept(@Nullable Transaction ending) {
		List<SeparateCommits> found = new ArrayList<>();
		for (Transaction other : Transaction.ofThread()) {
			SeparateCommits handler = other.separateCommits;
			if (handler != null && !other.equals(ending) && other.isOpen() && insideEffect.get() == null
					&& handler.isHandlerRunning.getAsBoolean()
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
