package dev.workhorse.recurring;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * The planned run of a recurring job that a job was created for. A handler method takes
 * it as a parameter, or asks {@code JobContext.occurrence()}. Process the span from
 * {@link #previous()} to {@link #planned()} to leave no gap when occurrences were missed
 * or skipped.
 *
 * @param name the name of the recurring job
 * @param planned the planned time, by the database's clock
 * @param previous the planned time of the previous occurrence, {@code null} for the first
 * one; replaced and skipped occurrences do not count
 * @param isLate whether this run catches up after a time when no node was running: the
 * run had been due for more than a minute when its job was created, or no live node could
 * run it
 */
public record Occurrence(String name, Instant planned, @Nullable Instant previous, boolean isLate) {

}
