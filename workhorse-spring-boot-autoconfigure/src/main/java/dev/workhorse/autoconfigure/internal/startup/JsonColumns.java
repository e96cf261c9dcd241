package dev.workhorse.autoconfigure.internal.startup;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.core.KotlinDetector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/**
 * Finds the JSON columns of an entity whose types rely on Jackson 3, so that Jackson 2
 * would map them differently.
 */
final class JsonColumns {

	/** The codes of Hibernate's {@code SqlTypes.JSON} and {@code JSON_ARRAY}. */
	private static final Set<Integer> JSON_SQL_TYPE_CODES = Set.of(3001, 3018);

	/** Annotations with which something else than Hibernate's Jackson maps a column. */
	private static final List<String> OTHER_MAPPINGS = List.of("jakarta.persistence.Convert",
			"jakarta.persistence.Embedded", "jakarta.persistence.Transient", "org.hibernate.annotations.Type");

	private JsonColumns() {
	}

	static List<String> needingJackson3(Class<?> entity) {
		List<String> columns = new ArrayList<>();
		for (Field field : entity.getDeclaredFields()) {
			if (isMappedByJackson(field, field.getType())
					&& needsJackson3(ResolvableType.forField(field), new HashSet<>())) {
				columns.add(entity.getSimpleName() + "." + field.getName());
			}
		}
		for (Method getter : entity.getDeclaredMethods()) {
			if (isMappedByJackson(getter, getter.getReturnType())
					&& needsJackson3(ResolvableType.forMethodReturnType(getter), new HashSet<>())) {
				columns.add(entity.getSimpleName() + "." + getter.getName() + "()");
			}
		}
		return columns;
	}

	private static boolean isMappedByJackson(AnnotatedElement attribute, Class<?> type) {
		MergedAnnotations annotations = MergedAnnotations.from(attribute);
		MergedAnnotation<?> code = annotations.get("org.hibernate.annotations.JdbcTypeCode");
		return code.isPresent() && JSON_SQL_TYPE_CODES.contains(code.getInt("value"))
				&& OTHER_MAPPINGS.stream().noneMatch(annotations::isPresent)
				&& !MergedAnnotations.from(type).isPresent("jakarta.persistence.Embeddable");
	}

	private static boolean needsJackson3(ResolvableType type, Set<Object> seen) {
		if (!seen.add(type.getType())) {
			return false;
		}
		if (type.isArray()) {
			return needsJackson3(type.getComponentType(), seen);
		}
		if (Stream.of(type.getGenerics()).anyMatch((argument) -> needsJackson3(argument, seen))) {
			return true;
		}
		Class<?> raw = type.toClass();
		if (raw.isPrimitive() || raw.getName().startsWith("java.")) {
			return false;
		}
		Stream<ResolvableType> fields = Stream.of(raw.getDeclaredFields())
			.filter((field) -> !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers()))
			.map(ResolvableType::forField);
		return directlyRequiresJackson3(raw)
				|| Stream.concat(fields, Stream.of(type.getSuperType())).anyMatch((part) -> needsJackson3(part, seen));
	}

	private static boolean directlyRequiresJackson3(Class<?> type) {
		ClassLoader loader = type.getClassLoader();
		if (KotlinDetector.isKotlinType(type) && !type.isEnum()
				&& ClassUtils.isPresent("tools.jackson.module.kotlin.KotlinModule", loader)
				&& !ClassUtils.isPresent("com.fasterxml.jackson.module.kotlin.KotlinModule", loader)) {
			return true;
		}
		return type.getName().startsWith("tools.jackson.") || (hasAnnotationFrom("tools.jackson.", type)
				&& !hasAnnotationFrom("com.fasterxml.jackson.databind.", type));
	}

	private static boolean hasAnnotationFrom(String prefix, Class<?> type) {
		List<AnnotatedElement> elements = new ArrayList<>(List.of(type.getDeclaredFields()));
		elements.addAll(List.of(type.getDeclaredMethods()));
		elements.add(type);
		return elements.stream()
			.flatMap((element) -> Stream.of(element.getAnnotations()))
			.anyMatch((annotation) -> annotation.annotationType().getName().startsWith(prefix));
	}

}
