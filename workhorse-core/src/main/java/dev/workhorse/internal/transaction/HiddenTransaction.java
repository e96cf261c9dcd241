package dev.workhorse.internal.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A read-write JPA transaction whose manager binds no connection to the thread, so that
 * no call can join it.
 */
final class HiddenTransaction {

	private static final ThreadLocal<List<HiddenTransaction>> THREAD_TRANSACTIONS = ThreadLocal
		.withInitial(ArrayList::new);

	private final ManagerDescription manager;

	private final DefaultTransactionStatus status;

	private final List<Object> resources;

	private HiddenTransaction(ManagerDescription manager, DefaultTransactionStatus status) {
		this.manager = manager;
		this.status = status;
		this.resources = manager.boundResources();
	}

	static void begin(ManagerDescription manager, DefaultTransactionStatus status) {
		THREAD_TRANSACTIONS.get().add(new HiddenTransaction(manager, status));
	}

	/**
	 * Forget a transaction that is about to end. The callbacks that follow have nothing
	 * to join, so their calls commit by themselves.
	 * @return the transaction, unless it was not hidden
	 */
	static Optional<HiddenTransaction> end(TransactionExecution execution) {
		List<HiddenTransaction> all = THREAD_TRANSACTIONS.get();
		Optional<HiddenTransaction> ended = all.stream().filter((hidden) -> hidden.status == execution).findFirst();
		ended.ifPresent(all::remove);
		return ended;
	}

	/**
	 * Find a transaction of this thread that is not suspended, and may be on the job
	 * database.
	 */
	static Optional<HiddenTransaction> findOnJobDatabase(OtherPools pools) {
		List<HiddenTransaction> all = THREAD_TRANSACTIONS.get();
		all.removeIf((hidden) -> hidden.status.isCompleted());
		for (HiddenTransaction hidden : all) {
			if (!hidden.isSuspended() && hidden.mayBeOnJobDatabase(pools)) {
				return Optional.of(hidden);
			}
		}
		return Optional.empty();
	}

	private boolean isSuspended() {
		return !TransactionSynchronizationManager.getResourceMap().values().containsAll(this.resources);
	}

	boolean mayBeOnJobDatabase(OtherPools pools) {
		return pools.mayBeConfiguredForJobDatabase(this.manager.dataSource().get());
	}

	String describeWithCure() {
		return ("JPA hides the connection of %s; on its entity manager factory, call setDataSource with the "
				+ "DataSource of its database, and setJpaVendorAdapter")
			.formatted(this.manager.name());
	}

}
