package dev.workhorse.operations;

import java.util.List;

/**
 * A list that may have been cut short to keep a query fast.
 *
 * @param items the items
 * @param capped whether items are missing, or counts in them may be too low
 * @param <T> the type of the items
 */
public record Excerpt<T>(List<T> items, boolean capped) {

	/**
	 * Create an excerpt.
	 * @param items the items
	 * @param capped whether it is incomplete
	 */
	public Excerpt {
		items = List.copyOf(items);
	}

}
