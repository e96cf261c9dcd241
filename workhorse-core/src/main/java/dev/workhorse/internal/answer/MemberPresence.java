package dev.workhorse.internal.answer;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.workhorse.payload.PayloadMember;
import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/**
 * Whether a member of a signal's payload is required, according to the awaited class.
 */
enum MemberPresence {

	/**
	 * The member must be present and not {@code null}.
	 */
	REQUIRED,

	/** The class allows {@code null}. */
	NULLABLE,

	/**
	 * The member may be left out because its field has an initial value, but it must not
	 * be {@code null}.
	 */
	DEFAULTED,

	/**
	 * The class does not declare whether the member may be {@code null}.
	 */
	UNSPECIFIED;

	/**
	 * Determine whether one member of a class is required, nullable or has a default.
	 * @param empty the instance that the codec reads from an empty JSON object,
	 * {@code null} if that fails
	 * @param requiresChoices whether an enum or a {@code Boolean} is required by default
	 */
	static MemberPresence of(Class<?> owner, PayloadMember member, @Nullable Object empty, boolean requiresChoices) {
		if (member.isRequired()) {
			return REQUIRED;
		}
		// Jackson's Kotlin module knows about nullability and defaults, so isRequired()
		// has already covered every required member.
		if (KotlinDetector.isKotlinType(owner)) {
			return NULLABLE;
		}
		Field field = ReflectionUtils.findField(owner, member.fieldName());
		if (field == null) {
			Class<?> type = ResolvableType.forType(member.type()).toClass();
			return (isRequiredByDefault(type, requiresChoices)) ? REQUIRED : UNSPECIFIED;
		}
		if (!isAnnotated(field, "NotNull", "NotBlank", "NotEmpty", "NonNull", "Nonnull")) {
			if (field.getType().getName().startsWith(Optional.class.getName()) || isAnnotated(field, "Nullable")) {
				return NULLABLE;
			}
			if (!isRequiredByDefault(field.getType(), requiresChoices) && !isNullMarked(field.getDeclaringClass())) {
				return UNSPECIFIED;
			}
		}
		return (empty != null && hasInitialValue(field, empty)) ? DEFAULTED : REQUIRED;
	}

	// A handler would mistake a missing value of these types for a real one, such as
	// false or 0.
	private static boolean isRequiredByDefault(Class<?> type, boolean requiresChoices) {
		return type.isPrimitive() || (requiresChoices && (type.isEnum() || type == Boolean.class));
	}

	private static boolean hasInitialValue(Field field, Object empty) {
		Object value = (field.trySetAccessible()) ? ReflectionUtils.getField(field, empty) : null;
		if (!field.getType().isPrimitive()) {
			return value != null;
		}
		return Boolean.TRUE.equals(value) || (value instanceof Number number && number.doubleValue() != 0);
	}

	private static boolean isAnnotated(Field field, String... names) {
		return hasAnnotationNamed(field, names) || hasAnnotationNamed(field.getAnnotatedType(), names);
	}

	private static boolean isNullMarked(Class<?> type) {
		Stream<AnnotatedElement> classes = Stream
			.<Class<?>>iterate(type, (each) -> each != null, Class::getEnclosingClass)
			.map(AnnotatedElement.class::cast);
		return Stream.concat(classes, Stream.of(type.getPackage(), type.getModule()))
			.filter((scope) -> hasAnnotationNamed(scope, "NullMarked", "NullUnmarked"))
			.findFirst()
			.filter((scope) -> hasAnnotationNamed(scope, "NullMarked"))
			.isPresent();
	}

	private static boolean hasAnnotationNamed(AnnotatedElement element, String... names) {
		return Arrays.stream(element.getAnnotations())
			.map(Annotation::annotationType)
			.anyMatch((annotation) -> List.of(names).contains(annotation.getSimpleName()));
	}

}
