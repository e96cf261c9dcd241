package dev.workhorse.internal.json;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;

/**
 * Tracks the fields, in the values of one class, that {@linkplain StateField#atRisk() may
 * not survive} a JSON round trip. A lost field looks intact while it has its initial
 * value, so each field is watched until it has had two different values. Most classes
 * have no such fields.
 */
final class AtRiskFields {

	/**
	 * Limits the recursion into generic types, because the bound of a type variable can
	 * refer to the variable itself.
	 */
	private static final int MAX_GENERICS_DEPTH = 5;

	/**
	 * The fields that lead to a nested object with a field that may be lost in a JSON
	 * round trip.
	 */
	private final Set<Field> fieldsLeadingToAtRiskFields = ConcurrentHashMap.newKeySet();

	/**
	 * The fields that may be lost in a JSON round trip, and that have not yet been seen
	 * with two different values.
	 */
	private final Set<Field> watchedFields = ConcurrentHashMap.newKeySet();

	private final Map<Field, Integer> firstValueHashes = new ConcurrentHashMap<>();

	/**
	 * Find the fields that may be lost in a JSON round trip, from the declared types.
	 * Where those are not enough, as in an {@code Envelope<T>}, use the runtime types in
	 * the first value.
	 */
	AtRiskFields(Object first) {
		Set<Class<?>> explored = new HashSet<>();
		Map<Field, Set<Class<?>>> classesByField = new HashMap<>();
		new FieldWalker((state) -> true, (parentField, owner, state, value) -> {
			collectReachableClasses(owner, explored, classesByField);
			if (parentField != null) {
				classesByField.computeIfAbsent(parentField, (key) -> new HashSet<>()).add(owner);
			}
		}).visit(null, first);
		boolean grown = !this.watchedFields.isEmpty();
		while (grown) {
			grown = this.fieldsLeadingToAtRiskFields.addAll(classesByField.keySet()
				.stream()
				.filter((field) -> classesByField.getOrDefault(field, Set.of())
					.stream()
					.anyMatch(this::leadsToAtRiskField))
				.toList());
		}
	}

	private void collectReachableClasses(Class<?> type, Set<Class<?>> explored,
			Map<Field, Set<Class<?>>> classesByField) {
		if (!explored.add(type)) {
			return;
		}
		for (StateField state : StateField.of(type)) {
			if (state.atRisk()) {
				this.watchedFields.add(state.field());
			}
			Set<Class<?>> declared = new HashSet<>();
			collectClassesOfType(ResolvableType.forField(state.field(), type), 0, declared);
			classesByField.computeIfAbsent(state.field(), (key) -> new HashSet<>()).addAll(declared);
			declared.forEach((each) -> collectReachableClasses(each, explored, classesByField));
		}
	}

	private static void collectClassesOfType(ResolvableType type, int depth, Set<Class<?>> found) {
		Class<?> raw = type.resolve();
		if (raw == null || raw.isEnum() || depth == MAX_GENERICS_DEPTH) {
			return;
		}
		found.add(raw);
		collectClassesOfType(type.getComponentType(), depth + 1, found);
		Stream.of(type.getGenerics()).forEach((argument) -> collectClassesOfType(argument, depth + 1, found));
		JsonSubTypes subtypes = raw.getAnnotation(JsonSubTypes.class);
		if (subtypes != null) {
			Stream.of(subtypes.value()).forEach((subtype) -> found.add(subtype.value()));
		}
		if (raw.isSealed()) {
			found.addAll(List.of(raw.getPermittedSubclasses()));
		}
	}

	private boolean leadsToAtRiskField(Class<?> type) {
		return StateField.of(type).stream().anyMatch(this::shouldTraverse);
	}

	private boolean shouldTraverse(StateField state) {
		return this.watchedFields.contains(state.field()) || this.fieldsLeadingToAtRiskFields.contains(state.field());
	}

	boolean hasNoFieldsLeftToWatch() {
		return this.watchedFields.isEmpty();
	}

	/**
	 * Return whether a tracked field in the given object has a value not seen before. A
	 * field is tracked only until two different values have been seen.
	 */
	boolean hasUnseenFieldValue(Object root) {
		AtomicBoolean seen = new AtomicBoolean();
		new FieldWalker(this::shouldTraverse, (parentField, owner, state, value) -> {
			if (this.watchedFields.contains(state.field()) && recordValueIfUnseen(state, value)) {
				seen.set(true);
			}
		}).visit(null, root);
		return seen.get();
	}

	private boolean recordValueIfUnseen(StateField state, @Nullable Object value) {
		// Keep only a hash of the value, because values may be secret.
		int current = (state.hasReliableEquals()) ? Objects.hashCode(value)
				: Boolean.hashCode(LostProperties.isUnset(value));
		Integer first = this.firstValueHashes.get(state.field());
		if (first == null) {
			this.firstValueHashes.putIfAbsent(state.field(), current);
			return true;
		}
		return first != current && this.watchedFields.remove(state.field());
	}

	/**
	 * Traverses an object graph and visits the fields of a limited number of objects.
	 */
	private static final class FieldWalker {

		private final Predicate<StateField> followed;

		private final FieldVisitor visitor;

		private int remaining = LostProperties.MAX_VISITED_OBJECTS;

		FieldWalker(Predicate<StateField> followed, FieldVisitor visitor) {
			this.followed = followed;
			this.visitor = visitor;
		}

		void visit(@Nullable Field parentField, @Nullable Object value) {
			if (value == null || LostProperties.isScalar(value) || this.remaining-- <= 0) {
				return;
			}
			Iterator<?> elements = elements(value).iterator();
			for (int i = 0; i < LostProperties.MAX_VISITED_OBJECTS && this.remaining > 0 && elements.hasNext(); i++) {
				visit(parentField, elements.next());
			}
			for (StateField state : StateField.of(value.getClass())) {
				if (this.followed.test(state)) {
					Object content = state.read(value);
					this.visitor.visit(parentField, value.getClass(), state, content);
					visit(state.field(), content);
				}
			}
		}

		private static Collection<?> elements(Object value) {
			if (value instanceof Map<?, ?> map) {
				return map.values();
			}
			if (value instanceof Optional<?> optional) {
				return optional.stream().toList();
			}
			if (value instanceof Object[] array) {
				return Arrays.asList(array);
			}
			return (value instanceof Collection<?> collection) ? collection : List.of();
		}

	}

	@FunctionalInterface
	private interface FieldVisitor {

		/**
		 * Visit a field of an object.
		 * @param parentField the field that refers to the object, {@code null} for the
		 * root
		 */
		void visit(@Nullable Field parentField, Class<?> owner, StateField state, @Nullable Object value);

	}

}
