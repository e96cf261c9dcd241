package dev.workhorse.internal.operations.attention;

import org.jspecify.annotations.Nullable;

/**
 * How the backlog of a late queue develops.
 *
 * @param growthPerMinute negative while it shrinks, and {@code null} while it is too new
 * to tell
 * @param hasKeys whether a sampled job has a concurrency key
 * @param capacity how many of the queue's jobs can run at once on all nodes
 */
public record Backlog(@Nullable Double growthPerMinute, boolean hasKeys, int capacity) {

	/**
	 * Return a limit per key that leaves half of the slots to other keys. Turns alone
	 * would not do, because slow jobs would still collect all slots.
	 */
	public int suggestedLimitPerKey() {
		return Math.max(1, this.capacity / 2);
	}

}
