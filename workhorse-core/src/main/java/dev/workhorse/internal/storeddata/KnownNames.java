package dev.workhorse.internal.storeddata;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The property names of a class.
 *
 * @param type the class
 * @param all the names that the class reads or deliberately ignores
 * @param readByNormalizedName the names that the class reads, by their lower-case form
 * without separators
 */
public record KnownNames(Class<?> type, Set<String> all, Map<String, List<String>> readByNormalizedName) {

	public static KnownNames of(Class<?> type, Collection<?> read, Collection<String> others) {
		List<String> names = read.stream().map(Object::toString).distinct().toList();
		return new KnownNames(type, Stream.concat(names.stream(), others.stream()).collect(Collectors.toSet()),
				names.stream().collect(Collectors.groupingBy(KnownNames::normalize)));
	}

	List<String> namesResembling(String stored) {
		return this.readByNormalizedName.getOrDefault(normalize(stored), List.of());
	}

	static String normalize(String name) {
		return name.replace("_", "").replace("-", "").replace(".", "").toLowerCase(Locale.ROOT);
	}

}
