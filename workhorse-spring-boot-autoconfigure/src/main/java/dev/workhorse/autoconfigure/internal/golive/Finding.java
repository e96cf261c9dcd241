package dev.workhorse.autoconfigure.internal.golive;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The result of one check. No text may contain a URL, a user or a password.
 *
 * @param status the verdict
 * @param found the facts behind it
 * @param fix what to do, or {@code null} if the check is met
 */
record Finding(Status status, String found, @Nullable Fix fix) {

	static Finding met(String found) {
		return new Finding(Status.MET, found, null);
	}

	static Finding open(String found, Fix fix) {
		return new Finding(Status.OPEN, found, fix);
	}

	/**
	 * Join open findings into one, so that a single round of fixes meets the check.
	 * @param otherwise what was found if there are none
	 */
	static Finding allOf(List<Finding> open, String otherwise) {
		return open.stream()
			.reduce((first, next) -> open(first.found + " " + next.found,
					Objects.requireNonNull(first.fix).and(Objects.requireNonNull(next.fix))))
			.orElseGet(() -> met(otherwise));
	}

	/**
	 * The verdicts, in the order of the report.
	 */
	enum Status {

		OPEN("open"), UNKNOWN("unknown"), ACCEPTED("accepted"), MET("met");

		private final String label;

		Status(String label) {
			this.label = label;
		}

		String label() {
			return this.label;
		}

	}

}
