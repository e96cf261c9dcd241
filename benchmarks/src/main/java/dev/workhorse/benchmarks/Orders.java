package dev.workhorse.benchmarks;

import javax.sql.DataSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A service that writes a row of its own and enqueues a job in one transaction.
 */
final class Orders {

	static final String CREATE = "create table if not exists orders (number bigint primary key, state text not null)";

	private final JdbcTemplate jdbc;

	private final TransactionTemplate transaction;

	Orders(DataSource pool, TransactionExecutionListener... listeners) {
		JdbcTransactionManager manager = new JdbcTransactionManager(pool);
		for (TransactionExecutionListener listener : listeners) {
			manager.addListener(listener);
		}
		this.jdbc = new JdbcTemplate(pool);
		this.transaction = new TransactionTemplate(manager);
	}

	void place(long number, Runnable enqueue) {
		this.transaction.executeWithoutResult((status) -> {
			this.jdbc.update("insert into orders (number, state) values (?, 'placed')", number);
			enqueue.run();
		});
	}

}
