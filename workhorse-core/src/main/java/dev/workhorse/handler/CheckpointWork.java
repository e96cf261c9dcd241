package dev.workhorse.handler;

import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;

/**
 * The work of a checkpoint.
 *
 * @param <T> the type of the result
 * @param <X> the exception that the work throws
 * @deprecated use {@link Callable}
 */
@Deprecated(since = "0.1.0")
@FunctionalInterface
public interface CheckpointWork<T extends @Nullable Object, X extends Exception> extends Callable<T> {

	/**
	 * Do the work.
	 * @return the result to store
	 * @throws X if the work fails
	 */
	T run() throws X;

	@Override
	default T call() throws X {
		return run();
	}

}
