package dev.workhorse.autoconfigure.internal.golive;

import java.util.concurrent.Callable;

/**
 * A fact, or the failure to read it, which is thrown only at the checks that need the
 * fact.
 *
 * @param <T> the type of the fact
 */
interface Reading<T> {

	T get();

	/**
	 * Read a fact now.
	 * @param reason what the report says if that fails
	 */
	static <T> Reading<T> of(String reason, Callable<T> source) {
		try {
			T fact = source.call();
			return () -> fact;
		}
		catch (Exception ex) {
			return () -> {
				throw new UnreadableException(reason, ex);
			};
		}
	}

}
