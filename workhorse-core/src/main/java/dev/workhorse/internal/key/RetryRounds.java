package dev.workhorse.internal.key;

import org.springframework.dao.CannotAcquireLockException;

/**
 * Limits how often a call repeats its statements because other transactions keep changing
 * the same key or job.
 */
public final class RetryRounds {

	/**
	 * The max number of times that one call runs its statements while other transactions
	 * keep changing the same key or job.
	 */
	public static final int MAX_ROUNDS_PER_CALL = 100;

	private RetryRounds() {
	}

	/**
	 * Create the exception for a call that has repeated its statements the max number of
	 * times.
	 * @param keys a description of the keys that is safe to show
	 * @param call the word for the call in the message, such as {@code request}
	 * @return the exception to throw
	 */
	public static CannotAcquireLockException exhaustedException(String keys, String call) {
		return new CannotAcquireLockException(
				"%s changed hands %d times during one %s; try again".formatted(keys, MAX_ROUNDS_PER_CALL, call));
	}

}
