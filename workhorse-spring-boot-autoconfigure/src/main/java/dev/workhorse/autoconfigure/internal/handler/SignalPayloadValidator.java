package dev.workhorse.autoconfigure.internal.handler;

import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

/**
 * Validates the payloads of signals that people send to waiting jobs, such as an
 * approval, with the application's validator. If that validator is missing or does not
 * support the class, as in a test slice, the Bean Validation provider on the class path
 * is used. Both are looked up on first use, because they may depend on beans that enqueue
 * jobs.
 */
public final class SignalPayloadValidator implements Validator {

	private static final String BEAN_VALIDATION = "org.springframework.validation.beanvalidation.OptionalValidatorFactoryBean";

	private final Supplier<Optional<Validator>> applicationValidator;

	private final Supplier<Optional<Validator>> defaultValidator;

	public SignalPayloadValidator(AutowireCapableBeanFactory beanFactory) {
		this.applicationValidator = () -> Optional
			.ofNullable(beanFactory.getBeanProvider(Validator.class).getIfUnique());
		this.defaultValidator = SingletonSupplier.of(() -> beanValidation(beanFactory));
	}

	private static Optional<Validator> beanValidation(AutowireCapableBeanFactory beanFactory) {
		ClassLoader loader = Validator.class.getClassLoader();
		return (ClassUtils.isPresent("jakarta.validation.Validator", loader))
				? Optional.of((Validator) beanFactory.createBean(ClassUtils.resolveClassName(BEAN_VALIDATION, loader)))
				: Optional.empty();
	}

	@Override
	public boolean supports(Class<?> type) {
		return true;
	}

	@Override
	public void validate(Object answer, Errors errors) {
		Stream.of(this.applicationValidator, this.defaultValidator)
			.flatMap((candidate) -> candidate.get().stream())
			.filter((validator) -> validator.supports(answer.getClass()))
			.findFirst()
			.ifPresent((validator) -> BoundedValidation.of(validator).validate(answer, errors));
	}

}
