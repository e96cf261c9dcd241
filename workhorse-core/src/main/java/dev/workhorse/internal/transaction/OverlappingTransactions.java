package dev.workhorse.internal.transaction;

import dev.workhorse.JobStoreException;

/**
 * Keeps jobs out of a transaction that a second manager would end halfway. Spring's JDBC
 * manager does not notice a JPA transaction on its {@code DataSource}. It takes that
 * transaction's connection for a new one, and so commits or rolls back the work of both.
 * Transactions without jobs are left alone.
 */
final class OverlappingTransactions {

	private OverlappingTransactions() {
	}

	/**
	 * Refuse to begin a transaction on the connection of one that runs a handler, or in
	 * which Workhorse has written.
	 */
	static void refuseBegin(BoundConnection connection, ManagerDescription manager) {
		Transaction outer = Transaction.on(connection);
		if (outer != null && outer.isOpen()
				&& (SeparateCommits.isOfRunningHandler(outer) || outer.hasWorkhorseWrites())) {
			throw refusal("begin a transaction inside one that runs or stores a job", manager, outer);
		}
	}

	static void refuseWrite(Transaction joined, String operation) {
		if (joined.overlapped != null) {
			throw refusal(operation, joined.manager(), joined.overlapped);
		}
	}

	private static JobStoreException refusal(String operation, ManagerDescription inner, Transaction outer) {
		return new JobStoreException(("Cannot %s, because %s does not join the transaction that %s has "
				+ "open on its DataSource, and would commit or roll back that one halfway; use the "
				+ "JpaTransactionManager for both, which also covers JDBC")
			.formatted(operation, inner.name(), outer.manager().nameOr("another manager")), null);
	}

}
