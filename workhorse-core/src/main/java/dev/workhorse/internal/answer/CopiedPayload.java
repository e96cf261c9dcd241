package dev.workhorse.internal.answer;

import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.answer.CopiedPart.Place;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.payload.internal.UnreadMembersException;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a copy, read as its handler will read it. Only the operator's edits are
 * checked as typed JSON. The rest comes from the application, and may have members that
 * nobody could type, such as the value of a getter or a final field.
 */
public final class CopiedPayload {

	private final TypedAnswers answers;

	private final PayloadCodec codec;

	private final Type type;

	private final Reading sent;

	private final Reading stored;

	private final CopiedPart root;

	public CopiedPayload(TypedAnswers answers, Type type, String sent, String stored) {
		this.answers = answers;
		this.codec = answers.codec();
		this.type = type;
		this.sent = Reading.of(this.codec, type, sent);
		this.stored = (stored.equals(sent)) ? this.sent : Reading.of(this.codec, type, stored);
		this.root = new CopiedPart(this.sent.given(), this.stored.given(), this.sent.written(), this.stored.written());
	}

	public @Nullable Object value() {
		return this.sent.value();
	}

	/**
	 * Return the original's payload, or {@code null} if it cannot be read.
	 */
	public @Nullable Object storedValue() {
		return this.stored.value();
	}

	/**
	 * Whether the JSON that the class writes can stand for the sent JSON. It can if it
	 * loses nothing of the original. Typed values then go through the class as those of a
	 * new job do, since it may encrypt or omit them on purpose. Otherwise the handler
	 * must read the same values from it.
	 */
	public boolean survivesWriting() {
		if (ExactJson.includes(this.stored.written(), this.stored.given()) || (!this.sent.written().isMissingNode()
				&& this.root.withDescendants().noneMatch(CopiedPart::losesStoredValue))) {
			return true;
		}
		return !this.sent.written().isMissingNode() && FieldEquality.areEqual(value(),
				Reading.of(this.codec, this.type, ExactJson.asStored(this.sent.written())).value(),
				Reading.of(this.codec, this.type, this.sent.json()).value());
	}

	/**
	 * Return the JSON to store for a payload that does not survive writing. Its edits
	 * still go through the class, which may encrypt them.
	 * @throws InvalidRequestException if the handler would then get other values. That
	 * cannot be compared if the class writes other JSON each time.
	 */
	public String jsonToStore() {
		if (this.root.isUnedited()) {
			return this.sent.json();
		}
		Reading merged = Reading.of(this.codec, this.type, this.root.withEditsAsWritten().toString());
		boolean comparable = ExactJson.isSame(this.sent.written(), Reading.write(this.codec, value()));
		boolean differs = comparable && !ExactJson.isSame(this.sent.written(), merged.written());
		if (merged.failure() != null || differs
				|| this.root.withDescendants().anyMatch(CopiedPart::addsUnwrittenMember)) {
			throw new InvalidRequestException("payload",
					"copied without this edit, which its class cannot write together with the original's values "
							+ "(or start a new job)",
					"edited");
		}
		return merged.json();
	}

	/**
	 * Check the edits, and then validate the whole value.
	 * @return why the class or the validator refuses the payload, or {@code null}
	 * @throws InvalidRequestException if the JSON does not fit the schema
	 */
	public @Nullable DiscardReason findProblem() {
		PayloadException failure = findFailure();
		if (failure != null) {
			return this.answers.reasonForUnreadablePayload(this.type, failure);
		}
		return (value() == null && this.root.isUnedited()) ? null : this.answers.findProblemOfValue(value(), this.type);
	}

	private @Nullable PayloadException findFailure() {
		PayloadException unreadable = this.sent.failure();
		if (unreadable != null && !(unreadable instanceof UnreadMembersException)) {
			return checkUnreadable(unreadable);
		}
		// A misspelled edit looks like a rename, but the check of the edits finds its
		// place.
		PayloadException mistake = checkEdits();
		return (mistake != null) ? mistake : unreadable;
	}

	// Prefer the schema's message, which says what is expected, but never blame a stored
	// member that is not the cause. The operator would delete it.
	private PayloadException checkUnreadable(PayloadException failure) {
		Place cause = this.root.find(failure);
		for (AnswerProblem problem : schemaProblems()) {
			Place place = this.root.find(problem.path());
			if (place == null) {
				throw problem.refusal();
			}
			if ((problem.unknownMember() != null) ? !place.isStored() : (!place.isUnedited() || place.equals(cause))) {
				throw problem.refusal();
			}
		}
		return failure;
	}

	private @Nullable PayloadException checkEdits() {
		Map<Place, AnswerProblem> unreadMembers = checkAgainstSchema();
		PayloadException failure = new StrictEdits(this.root, unreadMembers.keySet()).findFailure(this.codec,
				this.type);
		AnswerProblem unread = (failure != null) ? unreadMembers.get(this.root.find(failure)) : null;
		if (unread != null) {
			throw unread.refusal();
		}
		return (this.root.keepsEdits()) ? null : failure;
	}

	/**
	 * Refuse the edits that do not fit the schema.
	 * @return the unedited members that the class neither reads nor writes. They may be
	 * misspelled, so they are accepted only if the class declares that it ignores them.
	 */
	private Map<Place, AnswerProblem> checkAgainstSchema() {
		Map<Place, AnswerProblem> unreadMembers = new HashMap<>();
		for (AnswerProblem problem : schemaProblems()) {
			Place place = this.root.find(problem.path());
			if (place == null || problem.unknownMember() == null) {
				if (!((place != null) ? place.isUnedited() : this.root.isUnedited())) {
					throw problem.refusal();
				}
			}
			else if (!place.keepsEdits()) {
				throw (place.isStored() && place.isWritten()) ? problem.refusalOfInexactEdit() : problem.refusal();
			}
			else if (!place.isWritten()) {
				unreadMembers.put(place, problem);
			}
		}
		return unreadMembers;
	}

	private List<AnswerProblem> schemaProblems() {
		return this.answers.schemaOfGeneric(this.type).findProblems(this.sent.json()).toList();
	}

	/**
	 * JSON as a handler reads it.
	 *
	 * @param json the JSON text
	 * @param value the handler's payload, which may be incomplete if there is a failure
	 * @param failure why the JSON cannot be read
	 * @param written the JSON of the value, or a missing node if it has none
	 */
	private record Reading(String json, @Nullable Object value, @Nullable PayloadException failure, JsonNode written) {

		static Reading of(PayloadCodec codec, Type type, String json) {
			try {
				Object value = codec.readInOrder(json, type);
				return new Reading(json, value, null, write(codec, value));
			}
			catch (UnreadMembersException ex) {
				return new Reading(json, ex.incompleteValue(), ex, write(codec, ex.incompleteValue()));
			}
			catch (PayloadException ex) {
				return new Reading(json, null, ex, MissingNode.getInstance());
			}
			catch (RuntimeException ex) {
				// Jackson does not wrap what the deserializer of a whole payload throws.
				if (ValidatorOutages.isOutage(ex)) {
					throw ex;
				}
				return new Reading(json, null, new PayloadException("Cannot read the payload; correct it", ex),
						MissingNode.getInstance());
			}
		}

		private static JsonNode write(PayloadCodec codec, @Nullable Object value) {
			try {
				return ExactJson.parseOrMissing(codec.write(value));
			}
			catch (PayloadException ex) {
				// A handler's class only has to be readable.
				return MissingNode.getInstance();
			}
		}

		JsonNode given() {
			return ExactJson.parseOrMissing(this.json);
		}

	}

}
