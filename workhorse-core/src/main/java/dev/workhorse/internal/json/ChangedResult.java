package dev.workhorse.internal.json;

import java.lang.reflect.Type;
import java.util.UUID;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

/**
 * Records that a job's result has lost a member in JSON, and keeps that result from its
 * readers. The job has succeeded. Its {@code job_outcome.error} has only the member
 * {@code lost}, and without a type or a message, no statement takes that for a failure.
 */
public final class ChangedResult {

	private static final String ADVICE = "Give it a getter or @JsonProperty, declare a subclass with @JsonTypeInfo, "
			+ "and keep serializers that mask or round away from it; or mark it @JsonIgnore. To go on without this "
			+ "job's result, read it as Void.class";

	private ChangedResult() {
	}

	/**
	 * Return the JSON for {@code job_outcome.error}.
	 */
	public static String note(String lost) {
		return JsonNodeFactory.instance.objectNode().put("lost", lost).toString();
	}

	/**
	 * Throw if a result has lost a member, unless its reader wants no value.
	 * @param lost that member, {@code null} for none
	 */
	public static void refuse(UUID jobId, @Nullable String lost, Type type) {
		if (lost != null && !type.equals(Void.class) && !type.equals(void.class)) {
			throw new PayloadException(
					"Job %s has succeeded, but %s of its result changed when it was stored as JSON. %s".formatted(jobId,
							lost, ADVICE),
					lost, null);
		}
	}

}
