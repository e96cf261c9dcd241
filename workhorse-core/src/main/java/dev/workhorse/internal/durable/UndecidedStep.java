package dev.workhorse.internal.durable;

import java.util.function.Predicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * The step of an attempt that has thrown without having failed, as when its value could
 * not be stored or read. Its work may be done, or be done in the next run. So a handler
 * that catches the exception may take that step again, but may not go on without it.
 */
final class UndecidedStep {

	private final Halts halts;

	private @Nullable String name;

	private @Nullable RuntimeException error;

	UndecidedStep(Halts halts) {
		this.halts = halts;
	}

	/**
	 * Take a step, and remember it if it throws without having failed.
	 * @param leavesUndecided tells such an exception from the step's answer
	 */
	<T extends @Nullable Object> T take(String name, Supplier<T> step, Predicate<RuntimeException> leavesUndecided) {
		try {
			return step.get();
		}
		catch (RuntimeException ex) {
			if (this.error == null && leavesUndecided.test(ex)) {
				this.name = name;
				this.error = ex;
			}
			throw ex;
		}
	}

	void onReached(String name) {
		if (name.equals(this.name)) {
			this.name = null;
			this.error = null;
		}
	}

	void haltIfPresent() {
		if (this.error != null) {
			throw this.halts.halt(this.error);
		}
	}

}
