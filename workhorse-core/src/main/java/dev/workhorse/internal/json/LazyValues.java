package dev.workhorse.internal.json;

import java.lang.reflect.Method;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Recognizes the associations that Hibernate has not loaded. Jackson's Hibernate module
 * leaves them out, and comparing them would query the database.
 */
final class LazyValues {

	private static final String HIBERNATE = "org.hibernate.Hibernate";

	private static final @Nullable Method IS_INITIALIZED = find("isInitialized");

	private static final @Nullable Method UNPROXY = find("unproxy");

	private LazyValues() {
	}

	static boolean isUnloaded(Object value) {
		return IS_INITIALIZED != null
				&& Boolean.FALSE.equals(ReflectionUtils.invokeMethod(IS_INITIALIZED, null, value));
	}

	/**
	 * Return the entity of a loaded proxy, whose own fields are empty, or else the value.
	 */
	static Object unproxy(Object value) {
		return (UNPROXY != null && !isUnloaded(value))
				? Objects.requireNonNull(ReflectionUtils.invokeMethod(UNPROXY, null, value)) : value;
	}

	private static @Nullable Method find(String method) {
		ClassLoader loader = LazyValues.class.getClassLoader();
		return (ClassUtils.isPresent(HIBERNATE, loader))
				? ClassUtils.getMethodIfAvailable(ClassUtils.resolveClassName(HIBERNATE, loader), method, Object.class)
				: null;
	}

}
