package dev.workhorse.internal.worker.call;

import java.sql.SQLException;
import java.util.concurrent.Callable;

import javax.sql.DataSource;

import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.worker.recording.AttemptsRollback;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.scope.ScopedObject;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A handler's transaction on a scoped {@code DataSource}, such as one with
 * {@code @RefreshScope}. Spring binds a transaction to the current pool behind the proxy.
 * Once a refresh has replaced that pool, statements no longer find the transaction, and
 * each commits by itself.
 *
 * @param source the scoped proxy
 * @param pool the pool on which the transaction began
 */
record ScopedTransaction(ScopedObject source, DataSource pool) {

	/**
	 * Describe the transaction that has just begun, or return {@code null} if its
	 * {@code DataSource} is not scoped.
	 */
	static @Nullable ScopedTransaction on(DataSource source) {
		return (source instanceof ScopedObject scoped && scoped.getTargetObject() instanceof DataSource pool)
				? new ScopedTransaction(scoped, pool) : null;
	}

	/**
	 * Wrap the handler so that it fails permanently if it returns after a refresh, since
	 * a retry could repeat the writes that it has committed. A handler that throws is
	 * retried as usual: often it has only missed its rolled-back writes, and made no
	 * more.
	 */
	<T> Callable<T> guard(Callable<T> handler) {
		return () -> call(handler);
	}

	private <T> T call(Callable<T> handler) throws Exception {
		T result;
		try {
			result = handler.call();
		}
		catch (AttemptsRollback ex) {
			// A batch has returned with a failed item. Spring binds a connection of the
			// new pool at its first use; without one, the other items can run again.
			if (wasRefreshed() && TransactionSynchronizationManager.hasResource(this.source)) {
				throw new RefreshedException(ex);
			}
			throw ex;
		}
		if (wasRefreshed()) {
			throw new RefreshedException(null);
		}
		return result;
	}

	private boolean wasRefreshed() {
		return this.source.getTargetObject() != this.pool;
	}

	/**
	 * Release the connection of the ended transaction, if a refresh has kept the
	 * transaction manager from finding it.
	 */
	void releaseConnection(Throwable cause) {
		try {
			if (wasRefreshed() && TransactionSynchronizationManager
				.unbindResourceIfPossible(this.pool) instanceof ConnectionHolder holder) {
				holder.getConnection().close();
			}
		}
		catch (SQLException | RuntimeException ex) {
			cause.addSuppressed(ex);
		}
	}

	/**
	 * Ends the jobs whose transaction a refresh has split.
	 */
	static final class RefreshedException extends PermanentFailureException {

		RefreshedException(@Nullable Throwable cause) {
			super("The DataSource was refreshed during the handler's transaction, so its earlier writes were rolled "
					+ "back, and its later ones committed one by one. Check them before you run the job again, and "
					+ "wrap the scoped DataSource in a DelegatingDataSource", cause);
		}

	}

}
