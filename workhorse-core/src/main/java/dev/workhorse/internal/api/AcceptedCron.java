package dev.workhorse.internal.api;

import java.lang.invoke.MethodHandles;
import java.util.Objects;
import java.util.function.Function;

import dev.workhorse.recurring.Recurrence;
import org.jspecify.annotations.Nullable;

/**
 * Parses a cron expression that was accepted earlier, such as a stored one. Only new
 * input has a max length.
 */
public final class AcceptedCron {

	private static volatile @Nullable Function<String, Recurrence> parser;

	private AcceptedCron() {
	}

	/**
	 * Called by {@link Recurrence}, which keeps that parser out of its API.
	 */
	public static void register(Function<String, Recurrence> unbounded) {
		parser = unbounded;
	}

	public static Recurrence parse(String expression) {
		try {
			MethodHandles.lookup().ensureInitialized(Recurrence.class);
		}
		catch (IllegalAccessException ex) {
			throw new IllegalStateException(ex);
		}
		return Objects.requireNonNull(parser).apply(expression);
	}

}
