package dev.workhorse.internal.answer;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/**
 * Compares two payloads field by field, because a class may have no {@code equals}, or
 * one that only compares an id.
 */
final class FieldEquality {

	private FieldEquality() {
	}

	/**
	 * Whether two payloads are equal, apart from values that differ at each reading, such
	 * as the current time in a field that is not stored.
	 * @param readAgain another reading of the first payload's JSON
	 */
	static boolean areEqual(@Nullable Object one, @Nullable Object other, @Nullable Object readAgain) {
		Set<Integer> unstable = differences(one, readAgain).orElse(Set.of());
		return differences(one, other).filter(unstable::containsAll).isPresent();
	}

	/**
	 * Return the positions of the values that differ, or nothing if the structures do.
	 */
	private static Optional<Set<Integer>> differences(@Nullable Object one, @Nullable Object other) {
		Set<Integer> positions = new HashSet<>();
		IdentityHashMap<Object, Object> compared = new IdentityHashMap<>();
		List<@Nullable Object> lefts = new ArrayList<>(Collections.singleton(one));
		List<@Nullable Object> rights = new ArrayList<>(Collections.singleton(other));
		for (int i = 0; i < lefts.size(); i++) {
			Object left = lefts.get(i);
			Object right = rights.get(i);
			if (left == right) {
				continue;
			}
			if (left == null || right == null || left.getClass() != right.getClass()) {
				return Optional.empty();
			}
			Object earlier = compared.putIfAbsent(left, right);
			Collection<?> leftParts = parts(left);
			if (leftParts == null) {
				if (!Objects.deepEquals(left, right)) {
					positions.add(i);
				}
			}
			else if (earlier == null) {
				lefts.addAll(leftParts);
				rights.addAll(Objects.requireNonNull(parts(right)));
			}
			else if (earlier != right) {
				return Optional.empty();
			}
			if (lefts.size() != rights.size()) {
				return Optional.empty();
			}
		}
		return Optional.of(positions);
	}

	/**
	 * Return the values in a value, or {@code null} if only its {@code equals} can
	 * compare it.
	 */
	private static @Nullable Collection<?> parts(Object value) {
		if (value instanceof Collection<?> items) {
			return items;
		}
		if (value instanceof Object[] items) {
			return Arrays.asList(items);
		}
		if (value instanceof Map<?, ?> map) {
			return Stream.concat(map.keySet().stream(), map.values().stream()).toList();
		}
		if (value instanceof Optional<?> optional) {
			return optional.stream().toList();
		}
		List<Field> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(value.getClass(), fields::add,
				(field) -> !Modifier.isStatic(field.getModifiers()));
		if (value.getClass().isArray() || !fields.stream().allMatch(Field::trySetAccessible)) {
			return null;
		}
		return fields.stream().map((field) -> ReflectionUtils.getField(field, value)).toList();
	}

}
