package dev.workhorse.internal.observation;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Reads the chain of causes of an exception that application code has thrown.
 */
public final class Causes {

	/**
	 * The max length of a chain, because causes can form a cycle.
	 */
	private static final int MAX_CHAIN_LENGTH = 50;

	private Causes() {
	}

	/**
	 * List an exception and its causes, the outermost first.
	 */
	public static List<Throwable> of(Throwable error) {
		List<Throwable> chain = new ArrayList<>();
		for (Throwable next = error; next != null && chain.size() < MAX_CHAIN_LENGTH; next = cause(next)) {
			chain.add(next);
		}
		return chain;
	}

	/**
	 * Whether an error is the given exception, or wraps it.
	 */
	public static boolean isOrWraps(Throwable error, Throwable exception) {
		return of(error).stream().anyMatch((cause) -> cause == exception);
	}

	private static @Nullable Throwable cause(Throwable error) {
		try {
			return error.getCause();
		}
		catch (Throwable ex) {
			// getCause() is application code and must not break the worker.
			return null;
		}
	}

}
