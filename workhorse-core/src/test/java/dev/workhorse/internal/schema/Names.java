package dev.workhorse.internal.schema;

import java.util.Collection;
import java.util.stream.Collectors;

/**
 * Lists names in a message that stays short, however many there are.
 */
final class Names {

	private static final int MAX = 8;

	private Names() {
	}

	static String of(Collection<String> names) {
		String first = names.stream().limit(MAX).collect(Collectors.joining(", "));
		return (names.size() > MAX) ? "%s and %d more".formatted(first, names.size() - MAX) : first;
	}

}
