package dev.workhorse.internal.json;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.springframework.core.ResolvableType;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * Decides whether a handler could observe the order of JSON members in a value of a given
 * type. The order is visible in a map, a set or a JSON tree, but not in a class with
 * fixed properties.
 */
public final class MemberOrder {

	private static final Map<Type, Boolean> ORDER_VISIBLE_BY_TYPE = new ConcurrentReferenceHashMap<>();

	private MemberOrder() {
	}

	/**
	 * Whether a handler that receives a value of this type could observe the order of its
	 * JSON members.
	 */
	public static boolean isVisibleIn(Type type) {
		return ORDER_VISIBLE_BY_TYPE.computeIfAbsent(type,
				(key) -> mayExposeMemberOrder(ResolvableType.forType(key), new HashSet<>()));
	}

	/**
	 * Whether a type is, or has elements of, a map that keeps the order of its
	 * insertions. PostgreSQL sorts the members of a JSON object.
	 */
	static boolean isPromisedBy(Type type) {
		return promisesOrder(ResolvableType.forType(type), new HashSet<>());
	}

	private static boolean promisesOrder(ResolvableType type, Set<Type> visited) {
		Class<?> raw = type.resolve();
		if (raw == null || !visited.add(type.getType())) {
			return false;
		}
		return LinkedHashMap.class.isAssignableFrom(raw) || raw.getName().equals("java.util.SequencedMap")
				|| promisesOrder(type.getComponentType(), visited)
				|| Arrays.stream(type.getGenerics()).anyMatch((argument) -> promisesOrder(argument, visited));
	}

	private static boolean mayExposeMemberOrder(ResolvableType type, Set<Type> visited) {
		Class<?> raw = type.toClass();
		if (raw.isPrimitive() || raw.isEnum()) {
			return false;
		}
		if (raw.isArray()) {
			return mayExposeMemberOrder(type.getComponentType(), visited);
		}
		if (raw == List.class || raw == Optional.class) {
			return mayExposeMemberOrder(type.getGeneric(), visited);
		}
		if (raw == Object.class || Map.class.isAssignableFrom(raw) || Iterable.class.isAssignableFrom(raw)
				|| type.hasGenerics() || Modifier.isAbstract(raw.getModifiers())) {
			return true;
		}
		return visited.add(raw) && StateField.of(raw)
			.stream()
			.anyMatch((state) -> mayExposeMemberOrder(ResolvableType.forField(state.field()), visited));
	}

}
