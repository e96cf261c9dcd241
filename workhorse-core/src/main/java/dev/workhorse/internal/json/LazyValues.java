package dev.workhorse.internal.json;

import java.lang.reflect.Method;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Recognizes the associations that Hibernate has not loaded. Jackson's Hibernate module
 * leaves them out, and comparing them would query the database.
 */
final class LazyValues {

	private static final String HIBERNATE = "org.hibernate.Hibernate";

	private static final @Nullable Method IS_INITIALIZED = findIsInitialized(LazyValues.class.getClassLoader());

	private LazyValues() {
	}

	static boolean isUnloaded(Object value) {
		return IS_INITIALIZED != null
				&& Boolean.FALSE.equals(ReflectionUtils.invokeMethod(IS_INITIALIZED, null, value));
	}

	private static @Nullable Method findIsInitialized(@Nullable ClassLoader loader) {
		return (ClassUtils.isPresent(HIBERNATE, loader)) ? ClassUtils
			.getMethodIfAvailable(ClassUtils.resolveClassName(HIBERNATE, loader), "isInitialized", Object.class) : null;
	}

}
