package dev.workhorse.internal.answer;

import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.workhorse.internal.validation.Violations;
import dev.workhorse.internal.validation.Violations.Violation;
import org.jspecify.annotations.Nullable;

import org.springframework.validation.ObjectError;
import org.springframework.validation.Validator;

/**
 * Validates the payload of a signal with the application's validator. A constraint's
 * message goes into the job's timeline, which is shown to operators without masking, only
 * if {@link DeclaredMessages} finds that the message cannot contain payload data.
 */
final class AnswerConstraints {

	private static final int MAX_LISTED_VIOLATIONS = 10;

	private final Validator validator;

	private final FieldPaths fieldPathConverter;

	AnswerConstraints(Validator validator, FieldPaths paths) {
		this.validator = validator;
		this.fieldPathConverter = paths;
	}

	@Nullable DiscardReason findProblem(Object answer, Type type) {
		Violations violations = new Violations(answer, this.validator::supports, this.validator::validate);
		if (violations.count() == 0) {
			return null;
		}
		List<Problem> first = violations.listed()
			.stream()
			.sorted(Comparator.comparing(Violation::path).thenComparing((each) -> message(each.error())))
			.limit(MAX_LISTED_VIOLATIONS)
			.map((each) -> new Problem(this.fieldPathConverter.fromPropertyPath(type, each.path()), each.error()))
			.toList();
		String text = joinViolations(first, Problem::withoutAnswerData, violations.count());
		String full = joinViolations(first, Problem::full, violations.count());
		return new DiscardReason("got an invalid answer: " + text, (full.equals(text)) ? null : full);
	}

	private static String joinViolations(List<Problem> violations, Function<Problem, String> text, int total) {
		String first = violations.stream().map(text).collect(Collectors.joining("; "));
		return (total > violations.size()) ? first + "; and " + (total - violations.size()) + " more" : first;
	}

	private static String message(ObjectError error) {
		return Objects.requireNonNullElse(error.getDefaultMessage(), "violates " + error.getCode());
	}

	private record Problem(String field, ObjectError error) {

		String full() {
			return "'%s' %s".formatted(this.field, message(this.error));
		}

		String withoutAnswerData() {
			return (DeclaredMessages.isDeclared(this.error, message(this.error))) ? full()
					: "'%s' violates %s".formatted(this.field, this.error.getCode());
		}

	}

}
