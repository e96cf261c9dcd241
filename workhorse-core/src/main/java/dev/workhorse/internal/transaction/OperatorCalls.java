package dev.workhorse.internal.transaction;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Marks the database calls that are made for operators: by the Actuator endpoint, the
 * health details and the metrics. They must work even while hanging handlers hold all
 * connections of the application's pool, so they may use a {@link ConnectionReserve}.
 * They still join a transaction that their thread has open. {@link PrimaryQueries} marks
 * its calls, too.
 */
public final class OperatorCalls {

	private static final ThreadLocal<Boolean> insideOperatorCall = new ThreadLocal<>();

	private OperatorCalls() {
	}

	/**
	 * Run work on this thread, and mark its database calls as made for an operator, so
	 * that they may use spare connections if the pool is exhausted.
	 */
	public static <T extends @Nullable Object> T run(Supplier<T> work) {
		if (isActive()) {
			return work.get();
		}
		insideOperatorCall.set(true);
		try {
			return work.get();
		}
		finally {
			insideOperatorCall.remove();
		}
	}

	/**
	 * Whether this thread is running work for an operator, such as an Actuator request,
	 * and so may use spare connections.
	 */
	static boolean isActive() {
		return insideOperatorCall.get() != null;
	}

}
