package dev.workhorse.internal.worker.call;

import dev.workhorse.internal.transaction.CallerTransaction;

import org.springframework.transaction.PlatformTransactionManager;

/**
 * Where the transactions of transactional handlers are.
 *
 * @param manager begins and commits them
 * @param jobStore sees them, as they expose their connection for its {@code DataSource}
 */
public record HandlerTransactions(PlatformTransactionManager manager, CallerTransaction jobStore) {

}
