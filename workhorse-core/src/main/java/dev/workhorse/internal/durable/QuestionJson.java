package dev.workhorse.internal.durable;

import dev.workhorse.internal.job.PayloadText;
import dev.workhorse.internal.json.JsonDifference;
import dev.workhorse.internal.json.JsonEquivalence;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

/**
 * Writes the questions of handlers as JSON, and compares them with stored ones.
 */
final class QuestionJson {

	private static final int MAX_BYTES = 64 * 1024;

	private final PayloadCodec codec;

	private final PayloadText text;

	private final JsonEquivalence equivalence;

	QuestionJson(PayloadCodec codec) {
		this.codec = codec;
		this.text = new PayloadText(codec, "question", MAX_BYTES);
		this.equivalence = new JsonEquivalence(codec);
	}

	/**
	 * Write a question in a form that shows all of it, or throw.
	 */
	String write(@Nullable Object question) {
		return write(question, false);
	}

	private String write(@Nullable Object question, boolean isRepeat) {
		return this.text.exactJson(question, this.text.writeStorable(question), () -> isRepeat);
	}

	/**
	 * Whether a handler asks what it has asked before. A new encryption key or a new
	 * member without a value changes the JSON but not the question, so the stored one is
	 * also compared as it would be written now.
	 */
	boolean isSame(@Nullable Object question, String stored) {
		String json = write(question, true);
		if (matches(question, json, stored)) {
			return true;
		}
		try {
			return question != null
					&& matches(question, json, write(this.codec.read(stored, question.getClass()), true));
		}
		catch (PayloadException ex) {
			return false;
		}
	}

	private boolean matches(@Nullable Object question, String json, String stored) {
		return JsonDifference.between(stored, json, 1).isEmpty() || this.equivalence.matches(question, json, stored);
	}

}
