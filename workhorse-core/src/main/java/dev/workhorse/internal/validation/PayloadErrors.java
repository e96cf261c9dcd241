package dev.workhorse.internal.validation;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeansException;
import org.springframework.validation.BeanPropertyBindingResult;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;

/**
 * Collects the validation errors of a job's or signal's payload. Unlike Spring's default,
 * it takes time that is linear in the number of errors.
 */
@SuppressWarnings("serial")
public final class PayloadErrors extends BeanPropertyBindingResult {

	/**
	 * If the message of a validation error starts with this prefix, the error is only
	 * counted, and not kept.
	 */
	public static final String COUNT_ONLY_MESSAGE_PREFIX = "\0";

	private final Map<String, FieldError> firstErrorByField = new HashMap<>();

	private int omittedErrorCount;

	public PayloadErrors(Object payload) {
		super(payload, "payload", false, 0);
	}

	@Override
	public void addError(ObjectError error) {
		if (String.valueOf(error.getDefaultMessage()).startsWith(COUNT_ONLY_MESSAGE_PREFIX)) {
			this.omittedErrorCount++;
			return;
		}
		super.addError(error);
		if (error instanceof FieldError field) {
			this.firstErrorByField.putIfAbsent(field.getField(), field);
		}
	}

	@Override
	public int getErrorCount() {
		return super.getErrorCount() + this.omittedErrorCount;
	}

	@Override
	public boolean hasErrors() {
		return getErrorCount() > 0;
	}

	// Overridden for speed: Spring calls this method for each violation, and its own
	// implementation searches all earlier errors each time.
	@Override
	public @Nullable FieldError getFieldError(String field) {
		return (field.endsWith("*")) ? super.getFieldError(field) : this.firstErrorByField.get(fixedField(field));
	}

	// Spring reads each rejected value through a getter. A payload class need not have
	// getters, so return null instead of failing.
	@Override
	protected @Nullable Object getActualFieldValue(String field) {
		try {
			return super.getActualFieldValue(field);
		}
		catch (BeansException ex) {
			return null;
		}
	}

}
