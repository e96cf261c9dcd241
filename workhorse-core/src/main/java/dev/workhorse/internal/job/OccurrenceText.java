package dev.workhorse.internal.job;

import java.time.Instant;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.internal.json.JsonText;
import dev.workhorse.recurring.Occurrence;
import org.jspecify.annotations.Nullable;

/**
 * Converts an {@link Occurrence}, which describes one run of a recurring job, to and from
 * the JSON that is stored with its job.
 */
public final class OccurrenceText {

	private OccurrenceText() {
	}

	/**
	 * Write the details of one run of a recurring job as JSON.
	 * @param runNow the actor and the reason of a manual run as a JSON object,
	 * {@code null} for a planned run
	 * @param failedBefore the failed attempts of the runs that were replaced just before
	 * it
	 */
	public static String write(Occurrence occurrence, @Nullable String runNow, long failedBefore) {
		ObjectNode json = (runNow != null) ? (ObjectNode) JsonText.read(runNow) : JsonNodeFactory.instance.objectNode();
		json.put("name", occurrence.name()).put("planned", occurrence.planned().toString());
		if (occurrence.previous() != null) {
			json.put("previous", occurrence.previous().toString());
		}
		if (failedBefore > 0) {
			json.put("failedBefore", failedBefore);
		}
		return json.put("late", occurrence.isLate()).toString();
	}

	/**
	 * Read the details of one run of a recurring job from JSON.
	 * @param json the JSON text, {@code null} for a job that no recurring job created
	 */
	public static @Nullable Occurrence read(@Nullable String json) {
		if (json == null) {
			return null;
		}
		JsonNode occurrence = JsonText.read(json);
		JsonNode previous = occurrence.get("previous");
		return new Occurrence(occurrence.required("name").asText(),
				Instant.parse(occurrence.required("planned").asText()),
				(previous != null) ? Instant.parse(previous.asText()) : null, occurrence.required("late").asBoolean());
	}

}
