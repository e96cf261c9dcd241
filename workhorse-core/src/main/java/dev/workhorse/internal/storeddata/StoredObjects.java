package dev.workhorse.internal.storeddata;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares the objects of one stored JSON text with their classes, and collects the
 * members that must not be dropped.
 */
final class StoredObjects {

	private final Set<UnreadMembers> withinObjects = new LinkedHashSet<>();

	private final Map<String, Class<?>> unreadBy = new LinkedHashMap<>();

	private final Map<String, Class<?>> absentFrom = new HashMap<>();

	void add(ClassMembers members, Set<String> stored, boolean anyCase) {
		Class<?> type = members.type();
		List<String> unset = stored.stream().filter(members.unsettable()::contains).toList();
		if (!unset.isEmpty()) {
			this.withinObjects.add(new UnreadMembers(type, unset, List.of(), type));
		}
		List<String> unread = members.unreadOf(stored, anyCase);
		List<String> absent = members.absentFrom(stored, anyCase);
		if (!unread.isEmpty() && !absent.isEmpty()) {
			this.withinObjects.add(new UnreadMembers(type, unread, absent, type));
		}
		unread.forEach((name) -> this.unreadBy.putIfAbsent(name, type));
		absent.forEach((name) -> this.absentFrom.putIfAbsent(name, type));
	}

	/**
	 * Return the members that may have been renamed, or moved to another class.
	 */
	Set<UnreadMembers> unread() {
		Set<UnreadMembers> found = new LinkedHashSet<>(this.withinObjects);
		this.unreadBy.forEach((name, type) -> {
			Class<?> other = this.absentFrom.get(name);
			if (other != null && !other.equals(type)) {
				found.add(new UnreadMembers(type, List.of(name), List.of(name), other));
			}
		});
		return found;
	}

}
