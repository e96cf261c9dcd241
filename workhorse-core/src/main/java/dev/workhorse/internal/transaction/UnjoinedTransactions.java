package dev.workhorse.internal.transaction;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;

import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns if a call commits by itself inside a transaction that may be on the job database.
 * It looks when that transaction is about to end. So a call from an after-commit callback
 * raises no warning, and a lazy {@code DataSource} need not choose its target early.
 */
public final class UnjoinedTransactions {

	/** Marks a JPA transaction whose manager binds no connection to the thread. */
	static final TransactionSynchronization HIDDEN_CONNECTION = new TransactionSynchronization() {
	};

	private static final Logger logger = LoggerFactory.getLogger(UnjoinedTransactions.class);

	private static final String OTHER_DATA_SOURCE = "It reaches a database with the job database's name through "
			+ "another DataSource; give its manager and its data access the DataSource of the jobs";

	private static final String HAND_BUILT_JPA = "JPA hides its connection; on the entity manager factory, call "
			+ "setDataSource with the DataSource of the jobs, and setJpaVendorAdapter";

	private final DatabaseGuard guard;

	private final SetupWarnings warnings = SetupWarnings.shared();

	/** Each is checked once, because a lazy, routing one has to connect for that. */
	private final Set<Object> checkedDataSources = Collections
		.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	private final TransactionSynchronization checkAtEnd = new TransactionSynchronization() {

		@Override
		public void beforeCompletion() {
			check();
		}

	};

	public UnjoinedTransactions(DatabaseGuard guard) {
		this.guard = guard;
	}

	/**
	 * Note that a call on this thread writes without joining a transaction.
	 */
	void onUnjoinedWrite() {
		if (TransactionSynchronizationManager.isActualTransactionActive()
				&& TransactionSynchronizationManager.isSynchronizationActive()
				&& !TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
			TransactionSynchronizationManager.registerSynchronization(this.checkAtEnd);
		}
	}

	private void check() {
		if (TransactionSynchronizationManager.getSynchronizations().contains(HIDDEN_CONNECTION)) {
			warn(HAND_BUILT_JPA);
		}
		Map.copyOf(TransactionSynchronizationManager.getResourceMap()).forEach((dataSource, resource) -> {
			if (resource instanceof ConnectionHolder holder && !this.checkedDataSources.contains(dataSource)
					&& isWritableTransaction(dataSource, holder)) {
				checkDataSource(dataSource, holder);
			}
		});
	}

	private void checkDataSource(Object dataSource, ConnectionHolder holder) {
		Set<String> names = this.guard.storeDatabaseNames();
		// Keep each DataSource's one check until the job database is identified.
		if (!names.isEmpty() && this.checkedDataSources.add(dataSource)
				&& databaseName(dataSource, holder).filter(names::contains).isPresent()) {
			warn(OTHER_DATA_SOURCE);
		}
	}

	// The host does not count, because one server can have many addresses. Sends no
	// statement, because the connection may lead to any kind of database.
	private static Optional<String> databaseName(Object dataSource, ConnectionHolder holder) {
		try {
			String url = LazyDataSources.configuredUrl(dataSource)
				.orElseGet(() -> new BoundConnection(holder).use((other) -> other.getMetaData().getURL()));
			return DatabaseId.nameInUrl(url);
		}
		catch (RuntimeException ex) {
			logger.debug("Could not read the URL of a transaction's connection", ex);
			return Optional.empty();
		}
	}

	private static boolean isWritableTransaction(Object dataSource, ConnectionHolder holder) {
		Transaction known = Transaction.on(new BoundConnection(holder));
		return (known != null) ? known.isOpen() && !known.isReadOnly()
				: !UnreportedTransaction.isBoundWithoutTransaction(dataSource, holder);
	}

	private void warn(String causeAndCure) {
		String name = TransactionSynchronizationManager.getCurrentTransactionName();
		this.warnings.reportOnce(SetupWarning.UNJOINED_TRANSACTION, causeAndCure,
				"A call could not join the transaction {}, so its job or step survives a rollback. {}. "
						+ "If that is another database, or you intend the separate commit, set logging.level.{}=error",
				(name != null) ? SetupWarnings.logOnly(name) : "around it", causeAndCure,
				SetupWarning.UNJOINED_TRANSACTION.loggerName());
	}

}
