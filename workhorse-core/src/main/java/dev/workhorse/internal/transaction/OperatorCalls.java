package dev.workhorse.internal.transaction;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Marks the calls of the endpoint, the health details and the meters. They must work
 * while hanging handlers hold all connections of the application's pool, so they may use
 * a {@link ConnectionReserve}. They still join a transaction that their thread has open.
 */
public final class OperatorCalls {

	private static final ThreadLocal<Boolean> active = new ThreadLocal<>();

	private OperatorCalls() {
	}

	/**
	 * Run work on this thread, and mark its calls to any job store.
	 */
	public static <T extends @Nullable Object> T run(Supplier<T> work) {
		if (isActive()) {
			return work.get();
		}
		active.set(true);
		try {
			return work.get();
		}
		finally {
			active.remove();
		}
	}

	static boolean isActive() {
		return active.get() != null;
	}

}
