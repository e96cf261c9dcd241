package dev.workhorse.internal.answer;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeansException;
import org.springframework.util.ObjectUtils;
import org.springframework.validation.BeanPropertyBindingResult;
import org.springframework.validation.BindingResult;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;
import org.springframework.validation.Validator;

/**
 * Checks an answer with the application's validator. The message of a constraint is for
 * everybody, unless it quotes the answer.
 */
final class AnswerConstraints {

	private static final int MAX_LISTED = 10;

	private final Validator validator;

	private final FieldPaths paths;

	AnswerConstraints(Validator validator, FieldPaths paths) {
		this.validator = validator;
		this.paths = paths;
	}

	@Nullable DiscardReason findProblem(Object answer, Class<?> type, String json) {
		if (!this.validator.supports(answer.getClass())) {
			return null;
		}
		BindingResult result = new LenientResult(answer);
		this.validator.validate(answer, result);
		if (!result.hasErrors()) {
			return null;
		}
		List<Violation> violations = result.getAllErrors()
			.stream()
			.map((error) -> new Violation(
					this.paths.ofProperty(type, (error instanceof FieldError field) ? field.getField() : ""), error))
			.sorted(Comparator.comparing(Violation::full))
			.toList();
		Set<String> typed = values(AnswerSchema.parse(json)).collect(Collectors.toSet());
		String text = listed(violations, (violation) -> violation.without(typed));
		String full = listed(violations, Violation::full);
		return new DiscardReason("got an invalid answer: " + text, (full.equals(text)) ? null : full);
	}

	private static String listed(List<Violation> violations, Function<Violation, String> text) {
		String first = violations.stream().limit(MAX_LISTED).map(text).collect(Collectors.joining("; "));
		return (violations.size() > MAX_LISTED) ? first + "; and " + (violations.size() - MAX_LISTED) + " more" : first;
	}

	// Single characters are left out: "must be greater than 0" does not quote a zero.
	private static Stream<String> values(JsonNode json) {
		if (json.isContainerNode()) {
			return ValueRule.elements(json).flatMap(AnswerConstraints::values);
		}
		return (json.isTextual() || json.isNumber())
				? Stream.of(json.asText().strip()).filter((text) -> text.length() > 1) : Stream.empty();
	}

	private record Violation(String field, ObjectError error) {

		String full() {
			return "'%s' %s".formatted(this.field, message());
		}

		String without(Set<String> typed) {
			boolean quotes = typed.stream().anyMatch((value) -> mentions(value) && !isBound(value));
			return (quotes) ? "'%s' violates %s".formatted(this.field, this.error.getCode()) : full();
		}

		private boolean mentions(String value) {
			return message().contains(value)
					&& Pattern.compile("(?<!\\p{Alnum})" + Pattern.quote(value) + "(?!\\p{Alnum})")
						.matcher(message())
						.find();
		}

		// Bean Validation passes the attributes of the annotation as arguments.
		private boolean isBound(String value) {
			return this.error.getClass() != FieldError.class && this.error.getClass() != ObjectError.class
					&& Arrays.stream(ObjectUtils.toObjectArray(this.error.getArguments()))
						.anyMatch((argument) -> String.valueOf(argument).equals(value));
		}

		private String message() {
			return Objects.requireNonNullElse(this.error.getDefaultMessage(), "violates " + this.error.getCode());
		}

	}

	/**
	 * Spring reads each rejected value through getters, which a class need not have.
	 */
	@SuppressWarnings("serial")
	private static final class LenientResult extends BeanPropertyBindingResult {

		LenientResult(Object answer) {
			super(answer, "payload", false, 0);
		}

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

}
