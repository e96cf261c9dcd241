package dev.workhorse.benchmarks;

import java.util.Collection;
import java.util.List;

/**
 * The words of {@code --case}, which narrow the table of a workload.
 *
 * @param words each is a value of one of the table's dimensions
 */
record Cases(List<String> words) {

	/**
	 * Refuse a word that is in none of the dimensions.
	 */
	void check(List<?>... dimensions) {
		List<String> known = List.of(dimensions).stream().flatMap(Collection::stream).map(String::valueOf).toList();
		if (!known.containsAll(this.words)) {
			throw new IllegalArgumentException("Unknown case in " + this.words + "; there are " + known);
		}
	}

	/**
	 * Return the values of a dimension that are named, or all if none is.
	 */
	<T> List<T> of(List<T> dimension) {
		List<T> named = dimension.stream().filter((value) -> this.words.contains(String.valueOf(value))).toList();
		return (named.isEmpty()) ? dimension : named;
	}

}
