package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.SuspendExecution;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * One call of a handler method through the proxies of its bean. {@link HandlerAdvice}
 * notes here what the method itself did, so that no advice around it can make a wait or a
 * rollback look like a success.
 */
final class ProxyCall {

	private static final ThreadLocal<@Nullable ProxyCall> OF_THREAD = new ThreadLocal<>();

	/** Causes can form a cycle. */
	private static final int MAX_CAUSES = 50;

	private final JobHandlerMethod handler;

	private final Method method;

	/** Whether the method is running, so that calls of handlers are its own calls. */
	private boolean inMethod;

	private boolean rolledBack;

	/** What the method threw, or the failure of the commit at its wait. */
	private @Nullable Throwable thrown;

	private @Nullable SuspendExecution suspension;

	ProxyCall(JobHandlerMethod handler, Method method) {
		this.handler = handler;
		this.method = method;
	}

	/**
	 * Find the call that an invocation belongs to.
	 * @return the call, or {@code null} if the application calls the method
	 */
	static @Nullable ProxyCall of(MethodInvocation invocation) {
		ProxyCall call = OF_THREAD.get();
		return (call != null && !call.inMethod && call.method.getName().equals(invocation.getMethod().getName())) ? call
				: null;
	}

	/**
	 * Call the proxy.
	 */
	@Nullable Object run(Callable<@Nullable Object> proxy) throws Exception {
		ProxyCall outer = OF_THREAD.get();
		OF_THREAD.set(this);
		try {
			Object result = proxy.call();
			if (this.rolledBack) {
				throw new PermanentFailureException(this.handler
						+ " returned although its transaction was rolled back, "
						+ "so its work is not done. Let the exception reach Workhorse instead of catching it in an "
						+ "aspect or calling setRollbackOnly(), or move @Transactional to a service that the handler "
						+ "calls", this.thrown);
			}
			return result;
		}
		finally {
			OF_THREAD.set(outer);
		}
	}

	/**
	 * Call the method itself. An advice that retries does this again, and then only the
	 * last call counts.
	 */
	@Nullable Object enter(MethodInvocation invocation) throws Throwable {
		if (this.suspension != null) {
			throw Objects.requireNonNullElse(this.thrown, this.suspension);
		}
		this.thrown = null;
		this.rolledBack = false;
		watchTransaction();
		this.inMethod = true;
		try {
			return KotlinFunctions.proceed(invocation);
		}
		catch (Throwable ex) {
			// an aspect around a service may have wrapped the suspension
			this.suspension = findSuspension(ex);
			this.thrown = (this.suspension != null) ? null : ex;
			throw Objects.requireNonNullElse(this.suspension, ex);
		}
		finally {
			this.inMethod = false;
		}
	}

	private static @Nullable SuspendExecution findSuspension(Throwable thrown) {
		return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
			.limit(MAX_CAUSES)
			.filter(SuspendExecution.class::isInstance)
			.map(SuspendExecution.class::cast)
			.findFirst()
			.orElse(null);
	}

	private void watchTransaction() {
		if (TransactionSynchronizationManager.isActualTransactionActive()
				&& TransactionSynchronizationManager.isSynchronizationActive()) {
			TransactionSynchronizationManager.registerSynchronization(new Watch());
		}
	}

	/**
	 * Note an exception that an advice has thrown or let pass.
	 */
	void adviceThrew(Throwable exception) {
		if (this.rolledBack && this.thrown == null) {
			this.thrown = exception;
		}
	}

	/**
	 * The suspension with which the method has left, unless the commit has failed since.
	 */
	@Nullable SuspendExecution suspension() {
		return (!this.rolledBack) ? this.suspension : null;
	}

	/**
	 * Follows the transaction that the method runs in.
	 */
	private final class Watch implements TransactionSynchronization {

		// PostgreSQL would answer the commit with a rollback that Spring does not see.
		@Override
		public void beforeCommit(boolean readOnly) {
			if (!readOnly && ProxyCall.this.thrown == null
					&& TransactionSynchronizationManager.getResourceMap()
						.values()
						.stream()
						.anyMatch((resource) -> resource instanceof ConnectionHolder holder && isAborted(holder))) {
				throw new PermanentFailureException(ProxyCall.this.handler + " went on after a failed SQL statement, "
						+ "so PostgreSQL rolls back all its work. Let the exception reach Workhorse, avoid it with "
						+ "\"on conflict do nothing\", or run the statement in a NESTED transaction");
			}
		}

		private static boolean isAborted(ConnectionHolder holder) {
			try {
				return holder.getConnection()
					.unwrap(BaseConnection.class)
					.getTransactionState() == TransactionState.FAILED;
			}
			catch (SQLException | RuntimeException ex) {
				// another database, or a wrapper that hides the driver
				return false;
			}
		}

		@Override
		public void afterCompletion(int status) {
			ProxyCall.this.rolledBack = status != STATUS_COMMITTED;
		}

	}

}
