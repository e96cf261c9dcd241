package dev.workhorse.test;

import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntSupplier;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;

/**
 * Runs jobs inside the transaction of a test, if there is one. As on a worker's thread,
 * jobs see no active transaction. But every connection that they obtain is a view of the
 * test's connection. Jobs can therefore commit, roll back and suspend transactions
 * freely, and the test still rolls back everything.
 */
final class TestTransaction {

	private static final boolean JPA_PRESENT = ClassUtils.isPresent("org.springframework.orm.jpa.EntityManagerHolder",
			TestTransaction.class.getClassLoader());

	private final SharedConnections connections;

	private final ObjectProvider<PlatformTransactionManager> transactionManagers;

	private final WorkerDifferenceReporter differenceReporter;

	TestTransaction(SharedConnections connections, ObjectProvider<PlatformTransactionManager> transactionManagers,
			WorkerDifferenceReporter differenceReporter) {
		this.differenceReporter = differenceReporter;
		this.connections = connections;
		this.transactionManagers = transactionManagers;
	}

	static boolean isActive() {
		return TransactionSynchronizationManager.isActualTransactionActive();
	}

	int run(IntSupplier work) {
		if (!isActive()) {
			return (this.differenceReporter.failsOnDifference()) ? FreshThread.run(work) : work.getAsInt();
		}
		PlatformTransactionManager manager = this.transactionManagers.getIfUnique();
		if (manager == null) {
			throw new IllegalStateException(
					"Jobs cannot run in the transaction of this test, because there are several "
							+ "transaction managers; mark the one that the test uses with @Primary");
		}
		new TransactionTemplate(manager).executeWithoutResult(TransactionStatus::flush);
		// Collect the cases in which a job's transaction behaves differently than on a
		// real worker. Report them only after the jobs have run, so that no handler can
		// catch the AssertionError that a report may throw.
		Set<String> noted = new LinkedHashSet<>();
		IntSupplier sharing = this.connections.withSharedConnections(work, noted::add);
		try {
			return (this.differenceReporter.failsOnDifference()) ? FreshThread.run(sharing)
					: runWithTransactionSuspended(manager, sharing);
		}
		finally {
			if (JPA_PRESENT) {
				PersistenceContexts.clear();
			}
			noted.forEach(this.differenceReporter::report);
		}
	}

	private static int runWithTransactionSuspended(PlatformTransactionManager manager, IntSupplier work) {
		TransactionTemplate suspending = new TransactionTemplate(manager);
		suspending.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
		return Objects.requireNonNull(suspending.execute((status) -> {
			// Turn off transaction synchronization. Otherwise, all jobs would share one
			// connection and persistence context until the last job has run.
			TransactionSynchronizationManager.clearSynchronization();
			try {
				return work.getAsInt();
			}
			finally {
				TransactionSynchronizationManager.initSynchronization();
			}
		}));
	}

	/**
	 * Clears the test's JPA persistence contexts, because the entities in them may be
	 * outdated once jobs have run.
	 */
	private static final class PersistenceContexts {

		static void clear() {
			TransactionSynchronizationManager.getResourceMap().values().forEach((resource) -> {
				if (resource instanceof EntityManagerHolder holder) {
					holder.getEntityManager().clear();
				}
			});
		}

	}

}
