package dev.workhorse.internal.exceptions;

import java.io.Serializable;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Stands in for a {@code ConstraintViolation} of Bean Validation, on which the core does
 * not depend. It lacks the beans and the invalid value, which may be the plain text of an
 * encrypted field.
 *
 * @param violation its messages and the class of its bean
 * @param path its property path
 * @param nodes the nodes of that path
 */
record Violation(Getters violation, Getters path, List<Getters> nodes) implements StandIn {

	static final String OMITTED = "violations' beans, invalid values and constraint descriptors";

	private static final String VIOLATION = "jakarta.validation.ConstraintViolation";

	private static final String PATH = "jakarta.validation.Path";

	private static final String NODE = "jakarta.validation.Path$Node";

	static boolean isOne(Object value) {
		ClassLoader loader = value.getClass().getClassLoader();
		return ClassUtils.isPresent(VIOLATION, loader)
				&& ClassUtils.resolveClassName(VIOLATION, loader).isInstance(value);
	}

	/**
	 * Describe a violation.
	 * @param position becomes its hash code, so that each copy of a set has the same
	 * order
	 */
	static Violation of(Object violation, int position) {
		Iterable<?> path = (Iterable<?>) Objects.requireNonNull(call(violation, VIOLATION, "getPropertyPath"));
		List<Getters> nodes = new ArrayList<>();
		for (Object node : path) {
			nodes.add(Getters.of(node, NODE, nodes.size(), "getName", "getKind", "getIndex", "isInIterable"));
		}
		Getters getters = Getters.of(violation, VIOLATION, position, "getMessage", "getMessageTemplate",
				"getRootBeanClass");
		// Some providers print the invalid value.
		getters.results().put("toString", path + ": " + getters.results().get("getMessage"));
		return new Violation(getters, Getters.of(path, PATH, position), nodes);
	}

	@Override
	public Object restore() {
		List<Object> nodes = this.nodes.stream().map((node) -> node.asProxy(NODE, List.of(), null)).toList();
		return this.violation.asProxy(VIOLATION, List.of(), this.path.asProxy(PATH, nodes, null));
	}

	private static @Nullable Object call(Object target, String type, String getter) {
		Method method = ClassUtils.getMethod(ClassUtils.resolveClassName(type, target.getClass().getClassLoader()),
				getter);
		return ReflectionUtils.invokeMethod(method, target);
	}

	/**
	 * The results of an object's methods.
	 *
	 * @param results the result for each method's name
	 */
	record Getters(Map<String, @Nullable Object> results) implements Serializable {

		static Getters of(Object target, String type, int hashCode, String... names) {
			Map<String, @Nullable Object> results = new HashMap<>();
			for (String name : names) {
				results.put(name, call(target, type, name));
			}
			results.put("hashCode", hashCode);
			results.put("toString", target.toString());
			return new Getters(results);
		}

		// A proxy is equal only to itself.
		@SuppressWarnings("ReferenceEquality")
		Object asProxy(String type, List<Object> elements, @Nullable Object path) {
			Class<?> api = ClassUtils.resolveClassName(type, ClassUtils.getDefaultClassLoader());
			return Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] { api },
					(proxy, method, arguments) -> switch (method.getName()) {
						case "equals" -> proxy == arguments[0];
						case "getPropertyPath" -> path;
						case "iterator", "spliterator", "forEach" -> method.invoke(elements, arguments);
						default -> this.results.get(method.getName());
					});
		}

	}

}
