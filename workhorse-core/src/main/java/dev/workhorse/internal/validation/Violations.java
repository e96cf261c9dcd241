package dev.workhorse.internal.validation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import org.springframework.validation.Errors;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;

/**
 * Validates a job's or signal's payload and collects the violations. The elements of an
 * array, collection, map or optional are validated too, because such a payload has no
 * member to annotate with {@code @Valid}.
 */
public final class Violations {

	private static final int MAX_LISTED_VIOLATIONS = 100;

	private final List<Violation> listed = new ArrayList<>();

	private final Predicate<Class<?>> validatorSupportsType;

	private final BiConsumer<Object, Errors> validator;

	private int count;

	public Violations(Object value, Predicate<Class<?>> validatorSupportsType, BiConsumer<Object, Errors> validator) {
		this.validatorSupportsType = validatorSupportsType;
		this.validator = validator;
		visit(value, "", true);
	}

	/**
	 * The violations that were kept for display. Collecting stops once there are 100, but
	 * counting continues.
	 */
	public List<Violation> listed() {
		return this.listed;
	}

	public int count() {
		return this.count;
	}

	private void visit(@Nullable Object value, String path, boolean root) {
		// Skip nested JDK classes, because they have no constraints.
		if (value != null && (root || !value.getClass().getName().startsWith("java."))
				&& this.validatorSupportsType.test(value.getClass())) {
			validate(value, path);
		}
		Object container = (value instanceof Object[] array) ? Arrays.asList(array) : value;
		if (container instanceof Collection<?> elements) {
			int index = 0;
			for (Object element : elements) {
				visit(element, path + "[" + index++ + "]", false);
			}
		}
		else if (container instanceof Map<?, ?> map) {
			for (Map.Entry<?, ?> entry : map.entrySet()) {
				visit(entry.getValue(), path + "[" + entry.getKey() + "]", false);
			}
		}
		else if (container instanceof Optional<?> optional) {
			visit(optional.orElse(null), path, false);
		}
	}

	private void validate(Object value, String path) {
		Errors errors = new PayloadErrors(value);
		this.validator.accept(value, errors);
		this.count += errors.getErrorCount();
		if (this.listed.size() < MAX_LISTED_VIOLATIONS) {
			String prefix = (path.isEmpty()) ? "" : path + ".";
			for (ObjectError error : errors.getAllErrors()) {
				this.listed
					.add(new Violation((error instanceof FieldError field) ? prefix + field.getField() : path, error));
			}
		}
	}

	/**
	 * A broken constraint.
	 *
	 * @param path the Java property, such as {@code [0].amount}, or empty for the whole
	 * value
	 * @param error the validator's report
	 */
	public record Violation(String path, ObjectError error) {
	}

}
