package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

import com.fasterxml.jackson.databind.JsonNode;
import dev.workhorse.internal.worker.claim.ConcurrencyKeyScanCursor.Slice;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code search_keys.sql}, which looks for the concurrency keys of a queue
 * that can start a job.
 *
 * @param keys the keys that can start a job now, {@code null} if there are too many to
 * track
 * @param ranks the job priorities that the search has read, negated
 * @param missedJobs whether it could not check the keys of all new jobs
 * @param rateBlocksKey whether an exhausted rate limit blocks a key that it has checked
 * @param at the database's time
 * @param untilExpiry how long until an earlier job start stops counting against a rate
 * limit
 * @param slice the portion of all keys that it has scanned
 */
record KeyReport(@Nullable List<String> keys, List<Integer> ranks, boolean missedJobs, boolean rateBlocksKey,
		Instant at, Duration untilExpiry, Slice slice) {

	static KeyReport of(JsonNode json) {
		Instant at = parseInstant(json.path("at"));
		JsonNode expiry = json.path("next_expiry");
		Duration untilExpiry = (expiry.isNull()) ? SlotClaim.UNTIL_WOKEN : Collections
			.max(List.of(LimitedClaims.MIN_RATE_LIMIT_WAIT, Duration.between(at, parseInstant(expiry))));
		JsonNode keys = json.path("keys");
		return new KeyReport((keys.isNull()) ? null : list(keys, JsonNode::asText),
				list(json.path("ranks"), JsonNode::asInt), json.path("missed_jobs").asBoolean(),
				json.path("rate_holds").asBoolean(), at, untilExpiry,
				new Slice(json.path("sliced").asInt(), json.path("last_rank").asInt(), json.path("last_key").asText()));
	}

	private static Instant parseInstant(JsonNode text) {
		return OffsetDateTime.parse(text.asText()).toInstant();
	}

	private static <T> List<T> list(JsonNode array, Function<JsonNode, T> element) {
		List<T> list = new ArrayList<>();
		array.forEach((each) -> list.add(element.apply(each)));
		return list;
	}

}
