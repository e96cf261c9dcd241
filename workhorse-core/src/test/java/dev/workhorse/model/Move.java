package dev.workhorse.model;

import java.util.function.Function;

/**
 * A way to draw a step. Each sequence omits some optional moves, so that the remaining
 * ones meet more often.
 */
record Move(int weight, boolean optional, Function<Draw, Step> step) {

	static Move always(int weight, Function<Draw, Step> step) {
		return new Move(weight, false, step);
	}

	static Move sometimes(int weight, Function<Draw, Step> step) {
		return new Move(weight, true, step);
	}

}
