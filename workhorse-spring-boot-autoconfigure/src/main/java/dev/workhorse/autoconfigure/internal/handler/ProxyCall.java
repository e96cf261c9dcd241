package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.Method;
import java.util.concurrent.Callable;

import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.SuspendExecution;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * One call of a handler method through the proxies of its bean. {@link HandlerAdvice}
 * notes here what the method itself did, so that no advice around it can make a wait or a
 * rollback look like a success.
 */
final class ProxyCall {

	private static final ThreadLocal<@Nullable ProxyCall> OF_THREAD = new ThreadLocal<>();

	private final JobHandlerMethod handler;

	private final Method method;

	/** Whether the method is running, so that calls of handlers are its own calls. */
	private boolean inMethod;

	private boolean rolledBack;

	private @Nullable Throwable thrown;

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
		if (this.thrown instanceof SuspendExecution) {
			throw this.thrown;
		}
		this.thrown = null;
		this.rolledBack = false;
		watchTransaction();
		this.inMethod = true;
		try {
			return KotlinFunctions.proceed(invocation);
		}
		catch (Throwable ex) {
			this.thrown = ex;
			throw ex;
		}
		finally {
			this.inMethod = false;
		}
	}

	private void watchTransaction() {
		if (TransactionSynchronizationManager.isActualTransactionActive()
				&& TransactionSynchronizationManager.isSynchronizationActive()) {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void afterCompletion(int status) {
					ProxyCall.this.rolledBack = status != STATUS_COMMITTED;
				}

			});
		}
	}

	/**
	 * The suspension with which the method has left, unless the commit has failed since.
	 */
	@Nullable SuspendExecution suspension() {
		return (this.thrown instanceof SuspendExecution suspension && !this.rolledBack) ? suspension : null;
	}

}
