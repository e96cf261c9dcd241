package dev.workhorse.internal.operations.bulk;

import java.util.Objects;
import java.util.UUID;

import dev.workhorse.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * How far a count has come. The caller keeps its text from one request to the next.
 *
 * @param actionId the action that is being counted
 * @param stage what to do next
 * @param found how many jobs the search has found, including ineligible ones
 * @param after the cursor within the stage, {@code null} at its start
 */
record CountPosition(UUID actionId, Stage stage, long found, @Nullable String after) {

	static CountPosition start(UUID actionId) {
		return new CountPosition(actionId, Stage.SELECT, 0, null);
	}

	static CountPosition parse(String text) {
		String[] parts = text.split(" ", -1);
		if (parts.length != 4) {
			throw invalid();
		}
		try {
			return new CountPosition(parseId(parts[0]), Stage.valueOf(parts[1]), Long.parseLong(parts[2]),
					(parts[3].isEmpty()) ? null : parts[3]);
		}
		catch (IllegalArgumentException ex) {
			throw invalid();
		}
	}

	static UUID parseId(String text) {
		try {
			return UUID.fromString(text);
		}
		catch (IllegalArgumentException ex) {
			throw invalid();
		}
	}

	static InvalidRequestException invalid() {
		return new InvalidRequestException("count", "one of this action that is still in progress; count again",
				"another");
	}

	CountPosition plusFound(long jobs) {
		return new CountPosition(this.actionId, this.stage, this.found + jobs, this.after);
	}

	/**
	 * Move on within the stage, or to the next stage if there is no cursor.
	 */
	CountPosition advanceTo(@Nullable String cursor, Stage nextStage) {
		return new CountPosition(this.actionId, (cursor != null) ? this.stage : nextStage, this.found, cursor);
	}

	String text() {
		return "%s %s %s %s".formatted(this.actionId, this.stage, this.found,
				Objects.requireNonNullElse(this.after, ""));
	}

	/**
	 * The stages of a count, in their order.
	 */
	enum Stage {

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
