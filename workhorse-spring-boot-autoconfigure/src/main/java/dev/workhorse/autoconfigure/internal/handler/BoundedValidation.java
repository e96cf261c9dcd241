package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.internal.validation.PayloadErrors;

import org.springframework.util.ClassUtils;
import org.springframework.validation.Validator;

/**
 * Makes Bean Validation build messages for only the first 100 violations of a value.
 * Hibernate Validator keeps violations in a hash set, in which the violations of equal
 * list elements all collide, so 10,000 violations take many seconds. Each further
 * violation gets a numbered placeholder as its message, which gives it a distinct hash
 * code. Bean Validation is optional, so it is called by reflection.
 */
final class BoundedValidation {

	private static final String SPRING_VALIDATION_PACKAGE = "org.springframework.validation.beanvalidation.";

	/**
	 * The validator classes that can be wrapped. Subclasses are excluded, because they
	 * may override how validation works.
	 */
	private static final Set<String> SUPPORTED_VALIDATORS = Set.of(
			SPRING_VALIDATION_PACKAGE + "LocalValidatorFactoryBean",
			SPRING_VALIDATION_PACKAGE + "OptionalValidatorFactoryBean");

	private static final int MAX_VIOLATION_MESSAGES = 100;

	private BoundedValidation() {
	}

	/**
	 * Return a validator that builds real messages only for the first 100 violations, and
	 * numbered placeholder messages for the rest. Use it to validate a single value, and
	 * pass it a {@link PayloadErrors}, which recognizes those placeholders.
	 */
	static Validator of(Validator validator) {
		// The supports() call detects a missing Bean Validation provider: without one,
		// OptionalValidatorFactoryBean returns false for every class.
		if (!SUPPORTED_VALIDATORS.contains(validator.getClass().getName()) || !validator.supports(Object.class)) {
			return validator;
		}
		try {
			ClassLoader loader = validator.getClass().getClassLoader();
			Class<?> factory = ClassUtils.forName("jakarta.validation.ValidatorFactory", loader);
			Class<?> context = ClassUtils.forName("jakarta.validation.ValidatorContext", loader);
			Class<?> interpolator = ClassUtils.forName("jakarta.validation.MessageInterpolator", loader);
			Object messages = Proxy.newProxyInstance(loader, new Class<?>[] { interpolator },
					messageLimitingHandler(factory.getMethod("getMessageInterpolator").invoke(validator)));
			Object configured = context.getMethod("messageInterpolator", interpolator)
				.invoke(factory.getMethod("usingContext").invoke(validator), messages);
			return (Validator) ClassUtils.forName(SPRING_VALIDATION_PACKAGE + "SpringValidatorAdapter", loader)
				.getConstructor(ClassUtils.forName("jakarta.validation.Validator", loader))
				.newInstance(context.getMethod("getValidator").invoke(configured));
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("Could not call Bean Validation", ex);
		}
	}

	private static InvocationHandler messageLimitingHandler(Object interpolator) {
		AtomicInteger messages = new AtomicInteger();
		return (proxy, method, arguments) -> {
			if (method.getName().equals("interpolate") && messages.incrementAndGet() > MAX_VIOLATION_MESSAGES) {
				return PayloadErrors.COUNT_ONLY_MESSAGE_PREFIX + messages;
			}
			try {
				return method.invoke(interpolator, arguments);
			}
			catch (InvocationTargetException ex) {
				throw Objects.requireNonNullElse(ex.getCause(), ex);
			}
		};
	}

}
