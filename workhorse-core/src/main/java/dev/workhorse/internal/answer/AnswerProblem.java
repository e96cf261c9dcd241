package dev.workhorse.internal.answer;

import dev.workhorse.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * A part of a signal's payload that does not fit the type that the handler awaits.
 *
 * @param field the path of the part, such as {@code payload.lines[0].amount}
 * @param expected a description of the expected value
 * @param found the kind of value that was sent
 * @param unknownMember the name of a member that the type does not have
 */
public record AnswerProblem(String field, String expected, String found, @Nullable String unknownMember) {

	private static final int MAX_NAME_LENGTH = 60;

	/**
	 * Build the exception for the sender. It may name an unknown member, because the
	 * sender typed that name.
	 */
	public InvalidRequestException refusal() {
		String name = this.unknownMember;
		if (name == null) {
			return new InvalidRequestException(this.field, this.expected, this.found);
		}
		String shown = (name.length() > MAX_NAME_LENGTH) ? name.substring(0, MAX_NAME_LENGTH) + "…" : name;
		return new InvalidRequestException(this.field + "." + shown, "absent from " + this.expected, "present");
	}

	/**
	 * Return the text for the timeline. The timeline is not masked, so the text contains
	 * nothing that the sender typed.
	 */
	String text() {
		return "'%s' must be %s but was %s".formatted(this.field, this.expected, this.found);
	}

}
