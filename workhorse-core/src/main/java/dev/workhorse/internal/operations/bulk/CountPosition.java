package dev.workhorse.internal.operations.bulk;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.internal.api.Labeled;
import org.jspecify.annotations.Nullable;

/**
 * How far the count of a bulk action has come. It is stored in the transaction that does
 * the work, so a count neither repeats nor skips a page after a lost answer or a
 * failover.
 *
 * @param stage what to do next
 * @param markedExact whether the stored stage has the prefix {@link #EXACT}
 * @param found how many jobs the search has found, including ineligible ones
 * @param after the cursor within the stage, {@code null} at its start
 * @param leftOut the ineligible jobs for which the operation has given a reason
 */
record CountPosition(Stage stage, boolean markedExact, long found, @Nullable String after,
		List<CountedConsequence> leftOut) {

	/**
	 * Precedes the stored stage of a count that sorts out lookalikes. It decides nothing
	 * in this release, but a node of 0.13.0 does not continue such a count without it.
	 */
	private static final String EXACT = "exact-";

	static CountPosition start(boolean sortsOutLookalikes) {
		return new CountPosition(Stage.SELECT, sortsOutLookalikes, 0, null, List.of());
	}

	static CountPosition read(JsonNode stored) {
		List<CountedConsequence> leftOut = new ArrayList<>();
		stored.path("leftOut").forEach((jobs) -> leftOut.add(CountedConsequence.read(jobs)));
		String stage = stored.path("stage").asText();
		return new CountPosition(Labeled.of(Stage.class, stage.replace(EXACT, "")), stage.startsWith(EXACT),
				stored.path("found").asLong(), stored.path("after").textValue(), List.copyOf(leftOut));
	}

	String toJson() {
		ObjectNode stored = JsonNodeFactory.instance.objectNode()
			.put("stage", ((this.markedExact) ? EXACT : "") + this.stage.label())
			.put("found", this.found)
			.put("after", this.after);
		ArrayNode reasons = stored.putArray("leftOut");
		this.leftOut.forEach((jobs) -> jobs.writeTo(reasons.addObject()));
		return stored.toString();
	}

	CountPosition plusFound(long jobs, List<CountedConsequence> leftOutOfThem) {
		Map<String, CountedConsequence> byKind = new TreeMap<>();
		Stream.concat(this.leftOut.stream(), leftOutOfThem.stream())
			.forEach((some) -> byKind.merge(some.kind(), some, CountedConsequence::plus));
		return new CountPosition(this.stage, this.markedExact, this.found + jobs, this.after,
				List.copyOf(byKind.values()));
	}

	/**
	 * Move on within the stage, or to the next stage if there is no cursor.
	 */
	CountPosition advanceTo(@Nullable String cursor, Stage nextStage) {
		return new CountPosition((cursor != null) ? this.stage : nextStage, this.markedExact, this.found, cursor,
				this.leftOut);
	}

	/**
	 * The stages of a count, in their order.
	 */
	enum Stage implements Labeled {

		/** Store the eligible jobs. */
		SELECT,

		/** Reorder the jobs that depend on each other. */
		ORDER,

		/** Find the dead letters that are retried together with the selected ones. */
		RELATIVES,

		/** Count the side effects, and let the action be applied. */
		FINISH

	}

}
