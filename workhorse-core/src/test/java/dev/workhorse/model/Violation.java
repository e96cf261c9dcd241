package dev.workhorse.model;

import java.util.Arrays;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;

/** The product broke a rule. Shrinking keeps only sequences that break the same rule. */
final class Violation extends RuntimeException {

	private final String rule;

	Violation(String rule, String details) {
		super(rule + ": " + details);
		this.rule = rule;
	}

	Violation(RuntimeException unexpected) {
		super(NestedExceptionUtils.getMostSpecificCause(unexpected).toString(), unexpected);
		this.rule = unexpected.getClass().getName();
	}

	static void require(boolean condition, String rule, @Nullable Object... involved) {
		if (!condition) {
			throw new Violation(rule, Arrays.toString(involved));
		}
	}

	static void expect(@Nullable Object expected, @Nullable Object actual, String what, Object subject) {
		if (!Objects.equals(expected, actual)) {
			throw new Violation("Wrong " + what, "expected %s but was %s for %s".formatted(expected, actual, subject));
		}
	}

	String rule() {
		return this.rule;
	}

}
