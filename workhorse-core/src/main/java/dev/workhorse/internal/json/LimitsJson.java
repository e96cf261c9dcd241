package dev.workhorse.internal.json;

import java.time.Duration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.operations.QueueLimits;
import org.jspecify.annotations.Nullable;

/**
 * Converts {@link QueueLimits} to and from their stored JSON.
 */
public final class LimitsJson {

	private LimitsJson() {
	}

	public static ObjectNode write(QueueLimits limits) {
		ObjectNode json = JsonNodeFactory.instance.objectNode()
			.put("concurrency", limits.concurrency())
			.put("totalConcurrency", limits.totalConcurrency())
			.put("concurrencyPerKey", limits.concurrencyPerKey());
		putRate(json, "rate", limits.rate());
		putRate(json, "ratePerKey", limits.ratePerKey());
		return json;
	}

	private static void putRate(ObjectNode json, String name, QueueLimits.@Nullable Rate rate) {
		if (rate != null) {
			json.putObject(name).put("starts", rate.starts()).put("period", rate.period().toString());
		}
	}

	public static QueueLimits read(JsonNode json) {
		QueueLimits limits = QueueLimits.none();
		if (json.hasNonNull("concurrency")) {
			limits = limits.withConcurrency(json.get("concurrency").asInt());
		}
		if (json.hasNonNull("totalConcurrency")) {
			limits = limits.withTotalConcurrency(json.get("totalConcurrency").asInt());
		}
		if (json.hasNonNull("concurrencyPerKey")) {
			limits = limits.withConcurrencyPerKey(json.get("concurrencyPerKey").asInt());
		}
		if (json.hasNonNull("rate")) {
			limits = limits.withRate(json.at("/rate/starts").asInt(), Duration.parse(json.at("/rate/period").asText()));
		}
		if (json.hasNonNull("ratePerKey")) {
			limits = limits.withRatePerKey(json.at("/ratePerKey/starts").asInt(),
					Duration.parse(json.at("/ratePerKey/period").asText()));
		}
		return limits;
	}

	public static JsonNode parse(@Nullable String json) {
		return (json != null) ? JsonText.read(json) : JsonNodeFactory.instance.missingNode();
	}

}
