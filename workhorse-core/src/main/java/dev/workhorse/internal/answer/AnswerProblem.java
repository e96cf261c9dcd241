package dev.workhorse.internal.answer;

import dev.workhorse.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * A part of an answer that does not fit the awaited type.
 *
 * @param field its path, such as {@code payload.lines[0].amount}
 * @param expected what it must be
 * @param found the kind of value that it is
 * @param unknownMember the name of a member that the type does not have
 */
public record AnswerProblem(String field, String expected, String found, @Nullable String unknownMember) {

	private static final int MAX_NAME_LENGTH = 60;

	/**
	 * The refusal for the sender, who may see a name that they typed.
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
	 * The text for the timeline, which is not masked and so repeats nothing typed.
	 */
	String text() {
		return "'%s' must be %s but was %s".formatted(this.field, this.expected, this.found);
	}

}
