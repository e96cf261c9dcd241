package dev.workhorse.internal.storeddata;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.springframework.util.StringUtils;

/**
 * Members of a stored JSON object that its class does not read, although it may need
 * them.
 *
 * @param type the class
 * @param stored the stored names
 * @param absent the members of the class for which nothing is stored, or none if the
 * stored names are those of members that the mapper cannot set
 * @param absentFrom the class that has those members; another one if they may have moved
 */
record UnreadMembers(Class<?> type, List<String> stored, List<String> absent, Class<?> absentFrom) {

	private static final int MAX_NAMES_IN_MESSAGE = 10;

	UnreadMembers retaining(Set<String> names) {
		return new UnreadMembers(this.type, this.stored.stream().filter(names::contains).toList(), this.absent,
				this.absentFrom);
	}

	String message() {
		if (this.absent.isEmpty()) {
			return ("%s has the stored %s, but Jackson cannot set that. Add a setter with @JsonProperty and the stored "
					+ "name, or list the name in @JsonIgnoreProperties if you do not need it")
				.formatted(this.type.getName(), quote(this.stored));
		}
		if (!this.absentFrom.equals(this.type)) {
			return ("%s does not read the stored %s, and nothing is stored for that member of %s. After a move, keep "
					+ "the old member until its jobs are done. Otherwise list the name in @JsonIgnoreProperties")
				.formatted(this.type.getName(), quote(this.stored), this.absentFrom.getName());
		}
		return ("%s does not read the stored %s, and nothing is stored for its %s. After a rename, add @JsonAlias "
				+ "with the stored name. Otherwise list the stored names in @JsonIgnoreProperties")
			.formatted(this.type.getName(), quote(this.stored), quote(this.absent));
	}

	private static String quote(List<String> names) {
		String first = names.stream()
			.limit(MAX_NAMES_IN_MESSAGE)
			.map((name) -> "'" + StringUtils.truncate(name) + "'")
			.collect(Collectors.joining(", "));
		int more = names.size() - MAX_NAMES_IN_MESSAGE;
		return (more > 0) ? first + " and " + more + " more" : first;
	}

}
