package dev.workhorse.operations;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * One page of a list. Each page scans a bounded number of rows, so with a selective
 * filter it can be short or empty even though more pages follow.
 *
 * @param items the items
 * @param next where the next page begins, {@code null} if this is the last one
 * @param <T> the type of the items
 */
public record Page<T>(List<T> items, @Nullable String next) {

	/**
	 * Create a page.
	 * @param items the items
	 * @param next where the next page begins, or {@code null} if this is the last one
	 */
	public Page {
		items = List.copyOf(items);
	}

}
