package dev.workhorse.internal.exceptions;

import java.io.Serializable;
import java.util.HashSet;
import java.util.Set;

import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/**
 * Decides what a stored exception may contain, and so what is ever rebuilt from stored
 * bytes. Exceptions, enums and the values and collections of the JDK and of Spring's HTTP
 * package are serialized. A record, or an object of a class that an exception declares
 * for a field, is {@linkplain AsJson written as JSON} instead. The application's mapper
 * thus encrypts its fields, and its own serialization code never runs.
 */
final class PlainData {

	private static final int MAX_GENERIC_DEPTH = 5;

	private static final Set<String> PACKAGES = Set.of("java.lang", "java.math", "java.time", "java.util",
			"kotlin.collections.builders", "org.springframework.http", "org.springframework.util");

	private static final Set<String> CLASSES = Set.of("java.net.URI", "java.sql.Date", "java.sql.Time",
			"java.sql.Timestamp", "org.postgresql.util.ServerErrorMessage");

	/** The classes that the exceptions so far declare for their fields. */
	private final Set<Class<?>> declaredClasses = new HashSet<>();

	static boolean isSerialized(Class<?> type) {
		return Serializable.class.isAssignableFrom(type)
				&& (Throwable.class.isAssignableFrom(type) || type.isArray() || Enum.class.isAssignableFrom(type)
						|| CLASSES.contains(type.getName()) || PACKAGES.contains(type.getPackageName()));
	}

	static boolean isStandIn(Class<?> type) {
		return type == AsJson.class || type == StandIn.OfCharset.class || type == Violation.class
				|| type == Violation.Getters.class;
	}

	boolean isWrittenAsJson(Class<?> type) {
		return type.isRecord() || (type != Object.class && this.declaredClasses.contains(type));
	}

	void addFieldsOf(Class<?> exception) {
		ReflectionUtils.doWithFields(exception, (field) -> add(ResolvableType.forField(field, exception), 0));
	}

	private void add(ResolvableType type, int depth) {
		if (type.isArray()) {
			add(type.getComponentType(), depth);
			return;
		}
		addWithSealedSubclasses(type.toClass());
		// A type can be its own argument, as in Enum<E extends Enum<E>>.
		if (depth < MAX_GENERIC_DEPTH) {
			for (ResolvableType argument : type.getGenerics()) {
				add(argument, depth + 1);
			}
		}
	}

	private void addWithSealedSubclasses(Class<?> type) {
		if (this.declaredClasses.add(type) && type.isSealed()) {
			for (Class<?> subclass : type.getPermittedSubclasses()) {
				addWithSealedSubclasses(subclass);
			}
		}
	}

	/**
	 * Stands in for a member of an exception.
	 *
	 * @param type the name of its class
	 * @param json its value
	 */
	record AsJson(String type, String json) implements Serializable {
	}

}
