package dev.workhorse.autoconfigure.internal.handler;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.validation.Violations;
import dev.workhorse.internal.validation.Violations.Violation;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ObjectUtils;
import org.springframework.validation.Errors;
import org.springframework.validation.ObjectError;
import org.springframework.validation.SmartValidator;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.ValidationAnnotationUtils;

/**
 * Validates the payload of a handler whose parameter is annotated with {@code @Valid} or
 * {@code @Validated}, or has such elements, as Spring does for controllers and messaging
 * listeners. An invalid payload cannot become valid, so its job fails without a retry.
 *
 * @param validator the application's validator
 * @param hints the validation hints from the annotation, such as validation groups
 */
@SuppressWarnings("ArrayRecordComponent")
record PayloadValidation(Validator validator, Object[] hints) {

	static @Nullable PayloadValidation of(Parameter parameter, BeanFactory beanFactory, String description) {
		List<Annotation> annotations = new ArrayList<>(List.of(parameter.getAnnotations()));
		addThoseOfElements(parameter.getAnnotatedType(), annotations);
		for (Annotation annotation : annotations) {
			Object[] hints = ValidationAnnotationUtils.determineValidationHints(annotation);
			if (hints != null) {
				Validator validator = beanFactory.getBeanProvider(Validator.class).getIfUnique();
				if (validator == null) {
					throw new StartupException(
							description + " requires payload validation, but there is no single Validator bean",
							"add spring-boot-starter-validation, or remove the annotation", null);
				}
				return new PayloadValidation(validator, hints);
			}
		}
		return null;
	}

	/**
	 * Whether a type argument of the given type, at any depth, has {@code @Valid}.
	 */
	static boolean isAskedForInside(AnnotatedType type) {
		List<Annotation> annotations = new ArrayList<>();
		addThoseOfElements(type, annotations);
		return annotations.stream().map(ValidationAnnotationUtils::determineValidationHints).anyMatch(Objects::nonNull);
	}

	private static void addThoseOfElements(AnnotatedType type, List<Annotation> annotations) {
		if (type instanceof AnnotatedParameterizedType container) {
			for (AnnotatedType element : container.getAnnotatedActualTypeArguments()) {
				annotations.addAll(List.of(element.getAnnotations()));
				addThoseOfElements(element, annotations);
			}
		}
	}

	void check(@Nullable Object payload) {
		if (payload == null) {
			return;
		}
		Violations violations = new Violations(payload,
				(type) -> type == payload.getClass() || this.validator.supports(type), this::validate);
		if (violations.count() > 0) {
			int more = violations.count() - violations.listed().size();
			throw new PermanentFailureException("The payload is not valid: " + violations.listed()
				.stream()
				.map(PayloadValidation::describeViolation)
				.collect(Collectors.joining("; ")) + ((more > 0) ? "; and " + more + " more" : ""));
		}
	}

	private void validate(Object value, Errors errors) {
		Validator bounded = BoundedValidation.of(this.validator);
		if (bounded instanceof SmartValidator smart && !ObjectUtils.isEmpty(this.hints)) {
			smart.validate(value, errors, this.hints);
		}
		else {
			bounded.validate(value, errors);
		}
	}

	private static String describeViolation(Violation violation) {
		ObjectError error = violation.error();
		String subject = (violation.path().isEmpty()) ? "it" : violation.path();
		return subject + " " + ((error.getDefaultMessage() != null) ? error.getDefaultMessage() : error.getCode());
	}

}
