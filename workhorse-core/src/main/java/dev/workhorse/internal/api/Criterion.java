package dev.workhorse.internal.api;

import java.util.function.BiFunction;

import dev.workhorse.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a criterion that would let an action reach other jobs than its caller meant.
 */
public final class Criterion {

	private Criterion() {
	}

	/**
	 * Return the checked value of a criterion, unless it would replace another value.
	 * @param check a method of {@link Bounds}, each of which refuses {@code null}
	 */
	public static <T> T once(String field, @Nullable T earlier, T given, BiFunction<String, T, T> check) {
		T value = check.apply(field, given);
		if (earlier != null && !earlier.equals(value)) {
			throw new InvalidRequestException(field, "set only once in a search", "set again to another value");
		}
		return value;
	}

}
