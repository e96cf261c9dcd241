package dev.workhorse.model;

import java.util.List;

/**
 * One action on both the product and the model. Steps are records that refer to jobs by
 * name, so a sequence can be printed, and replayed with other steps removed.
 */
interface Step {

	void run(World world);

	/** Variants of this step that shrinking may try instead. */
	default List<? extends Step> simpler() {
		return List.of();
	}

	/** Skip the step unless a condition holds. Call this before changing anything. */
	static void assume(boolean condition) {
		if (!condition) {
			throw new Impossible();
		}
	}

	/** A step that joins the caller's transaction, and so may be rolled back. */
	interface Call extends Step {

		/**
		 * Call the product without changing the model.
		 * @return checks the answer and updates the model
		 */
		Runnable send(World world);

		@Override
		default void run(World world) {
			send(world).run();
		}

	}

	/** The step does not apply in the current state. */
	final class Impossible extends RuntimeException {

		Impossible() {
			super(null, null, false, false);
		}

	}

}
