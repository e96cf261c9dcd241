package dev.workhorse.internal.answer;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.workhorse.internal.validation.PayloadErrors;
import org.jspecify.annotations.Nullable;

import org.springframework.validation.BindingResult;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;
import org.springframework.validation.Validator;

/**
 * Checks an answer with the application's validator. The message of a constraint is for
 * everybody only if it is one of the {@link DeclaredMessages}.
 */
final class AnswerConstraints {

	private static final int MAX_LISTED = 10;

	private final Validator validator;

	private final FieldPaths paths;

	AnswerConstraints(Validator validator, FieldPaths paths) {
		this.validator = validator;
		this.paths = paths;
	}

	@Nullable DiscardReason findProblem(Object answer, Class<?> type) {
		if (!this.validator.supports(answer.getClass())) {
			return null;
		}
		BindingResult result = new PayloadErrors(answer);
		this.validator.validate(answer, result);
		if (!result.hasErrors()) {
			return null;
		}
		List<Violation> first = result.getAllErrors()
			.stream()
			.sorted(Comparator.comparing(AnswerConstraints::property).thenComparing(AnswerConstraints::message))
			.limit(MAX_LISTED)
			.map((error) -> new Violation(this.paths.ofProperty(type, property(error)), error))
			.toList();
		String text = listed(first, Violation::forEverybody, result.getErrorCount());
		String full = listed(first, Violation::full, result.getErrorCount());
		return new DiscardReason("got an invalid answer: " + text, (full.equals(text)) ? null : full);
	}

	private static String listed(List<Violation> violations, Function<Violation, String> text, int total) {
		String first = violations.stream().map(text).collect(Collectors.joining("; "));
		return (total > violations.size()) ? first + "; and " + (total - violations.size()) + " more" : first;
	}

	private static String property(ObjectError error) {
		return (error instanceof FieldError field) ? field.getField() : "";
	}

	private static String message(ObjectError error) {
		return Objects.requireNonNullElse(error.getDefaultMessage(), "violates " + error.getCode());
	}

	private record Violation(String field, ObjectError error) {

		String full() {
			return "'%s' %s".formatted(this.field, message(this.error));
		}

		String forEverybody() {
			return (DeclaredMessages.isDeclared(this.error, message(this.error))) ? full()
					: "'%s' violates %s".formatted(this.field, this.error.getCode());
		}

	}

}
