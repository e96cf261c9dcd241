package dev.workhorse.internal.handler;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

import dev.workhorse.internal.durable.StepContext;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The call of a handler that runs on this thread, for one attempt or a batch.
 */
public final class HandlerCall {

	private static final ThreadLocal<@Nullable HandlerCall> OF_THREAD = new ThreadLocal<>();

	private final List<? extends StepContext> attempts;

	private final BooleanSupplier hasFailedItem;

	private HandlerCall(List<? extends StepContext> attempts, BooleanSupplier hasFailedItem) {
		this.attempts = attempts;
		this.hasFailedItem = hasFailedItem;
	}

	/**
	 * Call the handler of a single job.
	 */
	public static <T extends @Nullable Object> T run(StepContext attempt, Callable<T> handler) throws Exception {
		return runBatch(List.of(attempt), () -> false, handler);
	}

	/**
	 * Call a batch handler.
	 */
	public static <T extends @Nullable Object> T runBatch(List<? extends StepContext> attempts,
			BooleanSupplier hasFailedItem, Callable<T> handler) throws Exception {
		HandlerCall outer = OF_THREAD.get();
		OF_THREAD.set(new HandlerCall(attempts, hasFailedItem));
		try {
			attempts.get(0).noteTransaction();
			return handler.call();
		}
		finally {
			OF_THREAD.set(outer);
		}
	}

	/**
	 * Whether this thread runs a handler that Workhorse has stopped: by a timeout, a
	 * shutdown, a cancellation or the loss of its lease. A batch is stopped once all its
	 * jobs are.
	 */
	public static boolean isStopped() {
		HandlerCall call = OF_THREAD.get();
		return call != null && call.attempts.stream().allMatch(StepContext::isStopped);
	}

	/**
	 * Whether this thread runs a job that has reached a wait before. Reads its steps.
	 */
	public static boolean hasWaited() {
		HandlerCall call = OF_THREAD.get();
		return call != null && call.attempts.size() == 1 && call.attempts.get(0).hasWaited();
	}

	/**
	 * Follow the transaction that advice has begun around the handler's method.
	 * @param handler names the handler in messages
	 * @return {@code null} if there is none
	 */
	public static @Nullable DeclaredTransaction watchTransaction(Object handler) {
		HandlerCall call = OF_THREAD.get();
		if (call == null || !TransactionSynchronizationManager.isActualTransactionActive()
				|| !TransactionSynchronizationManager.isSynchronizationActive()) {
			return null;
		}
		call.attempts.get(0).noteTransaction();
		DeclaredTransaction transaction = new DeclaredTransaction(handler, call.attempts.size(), call.hasFailedItem);
		TransactionSynchronizationManager.registerSynchronization(transaction);
		return transaction;
	}

}
