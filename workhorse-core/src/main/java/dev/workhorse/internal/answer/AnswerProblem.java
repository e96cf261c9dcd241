package dev.workhorse.internal.answer;

import dev.workhorse.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * A part of a signal's payload that does not fit the type that the handler awaits.
 *
 * @param field the path of the part, such as {@code payload.lines[0].amount}
 * @param path the path in the sent JSON, such as {@code .lines[0].amount}. It has the
 * names that were typed, so it is not for messages.
 * @param expected a description of the expected value
 * @param found the kind of value that was sent
 * @param unknownMember the name of a member that the type does not have
 */
public record AnswerProblem(String field, String path, String expected, String found, @Nullable String unknownMember) {

	private static final int MAX_NAME_LENGTH = 60;

	/**
	 * Build the exception that tells the sender of the signal what is wrong. Unlike the
	 * text for the job's timeline, it may quote the name of an unknown JSON member,
	 * because the sender typed that name.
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
	 * Build the exception for an edit of a member that the class writes, but the schema
	 * lacks. It must not ask to remove the member, which may be a final field.
	 */
	InvalidRequestException refusalOfInexactEdit() {
		return new InvalidRequestException(refusal().field(), "unchanged, or exactly as its class would write it",
				"computed or read as another value");
	}

	/**
	 * Describe the problem for the job's timeline. Operators see the timeline without
	 * masking of sensitive data, so the text quotes nothing from the signal's payload.
	 */
	String text() {
		return "'%s' must be %s but was %s".formatted(this.field, this.expected, this.found);
	}

}
