package dev.workhorse.chaos;

import java.sql.Connection;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import javax.sql.DataSource;

import dev.workhorse.testsupport.TestSeed;

import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The transaction manager of another database. Its transactions run no statement, so that
 * database need not exist.
 */
final class SecondManager {

	private static final DataSource DATA_SOURCE = dataSource();

	private SecondManager() {
	}

	private static DataSource dataSource() {
		LazyConnectionDataSourceProxy lazy = new LazyConnectionDataSourceProxy();
		lazy.setDefaultAutoCommit(true);
		lazy.setDefaultTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
		return lazy;
	}

	/**
	 * Make a call in a read-only transaction that rolls back, with or without
	 * synchronization.
	 */
	static <T> T rolledBack(Supplier<T> call) {
		JdbcTransactionManager manager = new JdbcTransactionManager(DATA_SOURCE);
		if (TestSeed.shared().nextBoolean()) {
			manager.setTransactionSynchronization(JdbcTransactionManager.SYNCHRONIZATION_NEVER);
		}
		TransactionTemplate transaction = new TransactionTemplate(manager);
		transaction.setReadOnly(true);
		return transaction.execute((status) -> {
			status.setRollbackOnly();
			return call.get();
		});
	}

	/**
	 * Make a call after a commit, as a {@code @TransactionalEventListener} does.
	 */
	static <T> T afterCompletion(Supplier<T> call) {
		// Spring would swallow the exception of a callback
		CompletableFuture<Integer> completed = new CompletableFuture<>();
		CompletableFuture<T> answer = completed.thenApply((status) -> call.get());
		TransactionSynchronization callback = new TransactionSynchronization() {

			@Override
			public void afterCompletion(int status) {
				completed.complete(status);
			}

		};
		new TransactionTemplate(new JdbcTransactionManager(DATA_SOURCE))
			.executeWithoutResult((status) -> TransactionSynchronizationManager.registerSynchronization(callback));
		return answer.join();
	}

}
