package dev.workhorse.internal.answer;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

/**
 * Describes the types that this node's handlers await, and checks JSON that a person has
 * typed. Unlike a stored payload, it was not written by another version of its class, so
 * a member that does not fit is a mistake. Messages never contain what was typed.
 */
public final class TypedAnswers {

	private final PayloadCodec codec;

	private final Map<Class<?>, AnswerSchema> schemas = new ConcurrentHashMap<>();

	public TypedAnswers(PayloadCodec codec) {
		this.codec = codec;
	}

	public AnswerSchema schema(Class<?> type) {
		return this.schemas.computeIfAbsent(type, new TypeSchemas(this.codec)::describe);
	}

	/**
	 * Find out why JSON is not an answer of a type. After the schema, the codec has its
	 * say, because constructors and deserializers can have rules of their own.
	 * @return what is wrong and what is expected, or {@code null} if it is an answer
	 */
	public @Nullable String findProblem(String json, Class<?> type) {
		AnswerSchema schema = schema(type);
		Optional<AnswerProblem> problem = schema.findProblem(json);
		if (problem.isPresent()) {
			return "cannot read it as %s: %s".formatted(type.getTypeName(), problem.get().text());
		}
		try {
			boolean missing = this.codec.readStrictly(json, type) == null && TypeSchemas.needsValue(type);
			return (missing) ? "got nothing instead of " + type.getTypeName() : null;
		}
		catch (PayloadException ex) {
			return "cannot read it as %s; send %s that this class accepts".formatted(type.getTypeName(),
					schema.expected());
		}
	}

}
