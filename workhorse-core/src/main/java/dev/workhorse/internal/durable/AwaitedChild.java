package dev.workhorse.internal.durable;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.ChildFailedException;
import dev.workhorse.handler.ChildFailedException.Child;
import dev.workhorse.internal.durable.WaitRequest.WaitStep;
import dev.workhorse.internal.durable.WaitRequest.WaitTime;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.operations.JobState;
import org.jspecify.annotations.Nullable;

/**
 * The current state of a child that a handler waits for.
 *
 * @param child the child's name, id and outcome; the outcome is {@code purged} if the job
 * was removed
 * @param live whether the child has not ended yet
 * @param hasKey whether it is live and has a concurrency key
 * @param result its result as JSON text
 * @param resultBytes the size of its result, even if that was not loaded
 * @param lost the member that its result has lost, {@code null} for none
 * @param awaited whether its parent has waited for it before
 * @param until when the earlier wait times out, {@code null} for no limit
 * @param late whether the child did not end before the timeout
 */
record AwaitedChild(Child child, boolean live, boolean hasKey, @Nullable String result, long resultBytes,
		@Nullable String lost, boolean awaited, @Nullable Instant until, boolean late) {

	static AwaitedChild read(ResultSet row, int index) throws SQLException {
		Child child = new Child(row.getString("name"), row.getObject("child_id", UUID.class), row.getString("state"),
				row.getString("error_type"), row.getString("error_message"));
		return new AwaitedChild(child, row.getBoolean("live"), row.getBoolean("has_key"), row.getString("result"),
				row.getLong("result_bytes"), row.getString("lost"), row.getBoolean("awaited"),
				SqlValues.instantOrNull(row, "until"), row.getBoolean("late"));
	}

	boolean isErased() {
		return this.child.end().equals("erased");
	}

	static void requireResultsFit(List<AwaitedChild> children) {
		long bytes = children.stream().mapToLong(AwaitedChild::resultBytes).sum();
		if (bytes > HeapShare.MAX_CHILD_RESULT_BYTES) {
			throw new InvalidRequestException("names", "split into waits for at most %,d bytes of results on this heap"
				.formatted(HeapShare.MAX_CHILD_RESULT_BYTES), "%,d bytes".formatted(bytes));
		}
	}

	/**
	 * Build the request that suspends a parent until the given unfinished children have
	 * ended. If the parent has already waited for every one of them, the timeout of that
	 * earlier wait applies instead of the given one.
	 */
	static WaitRequest waitRequestFor(List<AwaitedChild> live, @Nullable Duration timeout, @Nullable Duration recheck) {
		Instant earliest = live.stream()
			.map(AwaitedChild::until)
			.filter(Objects::nonNull)
			.min(Instant::compareTo)
			.orElse(null);
		WaitTime time = (live.stream().allMatch(AwaitedChild::awaited)) ? new WaitTime(null, earliest, recheck)
				: new WaitTime(timeout, null, recheck);
		return new WaitRequest(StepKind.CHILD,
				live.stream().map((child) -> new WaitStep(child.child().name(), 0, child.child().jobId())).toList(),
				time, null);
	}

	/**
	 * Throw the failures of children that did not succeed.
	 */
	static void requireSuccess(List<AwaitedChild> children, AttemptSteps steps) {
		List<ChildFailedException> failures = children.stream()
			.map(AwaitedChild::child)
			.filter((child) -> !JobState.SUCCEEDED.label().equals(child.end()))
			.map(ChildFailedException::new)
			.toList();
		if (!failures.isEmpty()) {
			failures.forEach(steps.rules().failedChildren()::onThrown);
			failures.stream().skip(1).forEach(failures.get(0)::addSuppressed);
			List<String> names = failures.stream().map((failure) -> failure.child().name()).toList();
			throw steps.failedWaits().add(StepKind.CHILD, names, failures.get(0));
		}
	}

}
