package dev.workhorse.recurring;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a recurring job.
 *
 * @param name its name
 * @param type the type of its jobs
 * @param queue their queue
 * @param recurrence when it runs; without a zone if this JVM lacks the stored one
 * @param isDeclared whether a handler declares it; {@code false} if it was created at run
 * time
 * @param nextTimes the next planned times; none while it is paused, no live node declares
 * it, or once it has ended. A fixed delay has only one, and none until its last job ends.
 * @param lastJob its last job, {@code null} if there was none
 * @param skipped how many occurrences were skipped because the previous job was still
 * running
 * @param skippedAt the planned time of the last one that was skipped, {@code null} for
 * none
 * @param unsuccessfulSince the planned time of the first occurrence since the last
 * success, {@code null} if the last one succeeded or has not ended
 * @param pause who paused it and why, {@code null} if it is not paused
 */
public record RecurringJob(String name, String type, String queue, Recurrence recurrence, boolean isDeclared,
		List<Instant> nextTimes, @Nullable LastJob lastJob, long skipped, @Nullable Instant skippedAt,
		@Nullable Instant unsuccessfulSince, @Nullable Pause pause) {

	/**
	 * Whether the recurring job has an end time, and no further run is planned. A
	 * recurring job has not ended yet if it is paused, or if it has a fixed delay and its
	 * last job is unfinished.
	 * @return whether it has ended
	 */
	public boolean hasEnded() {
		JobState lastState = (this.lastJob != null) ? this.lastJob.state() : null;
		boolean waits = this.recurrence.fixedDelay() != null && lastState != null && !lastState.isFinished();
		return this.recurrence.until() != null && this.nextTimes.isEmpty() && this.pause == null && !waits;
	}

	/**
	 * The last job of a recurring job.
	 *
	 * @param id its id
	 * @param planned its planned time
	 * @param state its state, {@code null} if it was removed
	 */
	public record LastJob(UUID id, Instant planned, @Nullable JobState state) {

	}

	/**
	 * The details of a pause.
	 *
	 * @param since when it began
	 * @param audit who paused it, and why
	 */
	public record Pause(Instant since, Audit audit) {

	}

}
