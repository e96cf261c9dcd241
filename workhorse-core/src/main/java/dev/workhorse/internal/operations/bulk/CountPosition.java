package dev.workhorse.internal.operations.bulk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.workhorse.Labeled;
import org.jspecify.annotations.Nullable;

/**
 * How far the count of a bulk action has come. It is stored in the transaction that does
 * the work, so a count neither repeats nor skips a page after a lost answer or a
 * failover.
 *
 * @param stage what to do next
 * @param found how many jobs the search has found, including ineligible ones
 * @param after the cursor within the stage, {@code null} at its start
 */
record CountPosition(Stage stage, long found, @Nullable String after) {

	static final CountPosition START = new CountPosition(Stage.SELECT, 0, null);

	static CountPosition read(JsonNode stored) {
		return new CountPosition(Labeled.of(Stage.class, stored.path("stage").asText()), stored.path("found").asLong(),
				stored.path("after").textValue());
	}

	String toJson() {
		return JsonNodeFactory.instance.objectNode()
			.put("stage", this.stage.label())
			.put("found", this.found)
			.put("after", this.after)
			.toString();
	}

	CountPosition plusFound(long jobs) {
		return new CountPosition(this.stage, this.found + jobs, this.after);
	}

	/**
	 * Move on within the stage, or to the next stage if there is no cursor.
	 */
	CountPosition advanceTo(@Nullable String cursor, Stage nextStage) {
		return new CountPosition((cursor != null) ? this.stage : nextStage, this.found, cursor);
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
