package dev.workhorse.internal.worker.call;

import dev.workhorse.internal.transaction.CallerTransaction;

import org.springframework.transaction.PlatformTransactionManager;

/**
 * Gives access to the transactions of transactional handlers.
 *
 * @param manager begins and commits the transactions
 * @param jobStore joins the transactions, through the connection that the manager binds
 * to the job store's {@code DataSource}
 */
public record HandlerTransactions(PlatformTransactionManager manager, CallerTransaction jobStore) {

}
