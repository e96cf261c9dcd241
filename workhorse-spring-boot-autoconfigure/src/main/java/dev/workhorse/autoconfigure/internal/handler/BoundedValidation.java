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
 * Lets Bean Validation describe only the first violations of a value. Hibernate Validator
 * keeps violations in a hash set, where those of equal elements of a list all collide, so
 * 10,000 take many seconds. A numbered placeholder for each message tells them apart.
 * Bean Validation is optional, so it is called by reflection.
 */
final class BoundedValidation {

	private static final String SPRING = "org.springframework.validation.beanvalidation.";

	/** A subclass may validate in its own way. */
	private static final Set<String> FACTORIES = Set.of(SPRING + "LocalValidatorFactoryBean",
			SPRING + "OptionalValidatorFactoryBean");

	private static final int MAX_DESCRIBED = 100;

	private BoundedValidation() {
	}

	/**
	 * Return a validator for one value, whose errors must be {@link PayloadErrors}.
	 */
	static Validator of(Validator validator) {
		// Without a provider, the optional factory supports nothing.
		if (!FACTORIES.contains(validator.getClass().getName()) || !validator.supports(Object.class)) {
			return validator;
		}
		try {
			ClassLoader loader = validator.getClass().getClassLoader();
			Class<?> factory = ClassUtils.forName("jakarta.validation.ValidatorFactory", loader);
			Class<?> context = ClassUtils.forName("jakarta.validation.ValidatorContext", loader);
			Class<?> interpolator = ClassUtils.forName("jakarta.validation.MessageInterpolator", loader);
			Object messages = Proxy.newProxyInstance(loader, new Class<?>[] { interpolator },
					firstMessagesOf(factory.getMethod("getMessageInterpolator").invoke(validator)));
			Object configured = context.getMethod("messageInterpolator", interpolator)
				.invoke(factory.getMethod("usingContext").invoke(validator), messages);
			return (Validator) ClassUtils.forName(SPRING + "SpringValidatorAdapter", loader)
				.getConstructor(ClassUtils.forName("jakarta.validation.Validator", loader))
				.newInstance(context.getMethod("getValidator").invoke(configured));
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("Could not call Bean Validation", ex);
		}
	}

	private static InvocationHandler firstMessagesOf(Object interpolator) {
		AtomicInteger messages = new AtomicInteger();
		return (proxy, method, arguments) -> {
			if (method.getName().equals("interpolate") && messages.incrementAndGet() > MAX_DESCRIBED) {
				return PayloadErrors.UNDESCRIBED + messages;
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
