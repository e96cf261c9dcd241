package dev.workhorse.internal.view;

import java.sql.ResultSet;
import java.sql.SQLException;

import dev.workhorse.operations.JobHold;
import org.jspecify.annotations.Nullable;

/**
 * The step at which a job is held, because its handler does not match its stored steps.
 *
 * @param reason {@code new-step}, {@code new-step-after-upgrade}, {@code other-question}
 * or {@code unreadable-failure}
 * @param step the name of the step
 * @param unreachedWait for a new step, the wait that the handler has not reached again
 */
public record HeldStep(String reason, String step, @Nullable String unreachedWait) {

	public static HeldStep read(ResultSet row) throws SQLException {
		return new HeldStep(row.getString("reason"), row.getString("step"), row.getString("wait"));
	}

	/**
	 * Return the step behind a hold, or {@code null} if it is about something else.
	 */
	public static @Nullable HeldStep of(JobHold hold) {
		return (hold instanceof Source source) ? source.heldStep() : null;
	}

	/**
	 * A hold that may be about a step.
	 */
	public interface Source {

		@Nullable HeldStep heldStep();

	}

}
