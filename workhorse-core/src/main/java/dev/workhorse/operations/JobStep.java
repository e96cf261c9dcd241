package dev.workhorse.operations;

import java.time.Instant;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A step of a durable handler: something it has done, or waits for.
 *
 * @param name the name of the step
 * @param kind {@code checkpoint}, {@code child}, {@code sleep}, {@code event} or
 * {@code signal}
 * @param state {@code done}, {@code waiting}, {@code timed-out}, or {@code abandoned} if
 * the job ended first; for a child the state of its job
 * @param at when it was done or began
 * @param until when a wait times out, {@code null} for no limit
 * @param jobId the child, {@code null} for other steps
 */
public record JobStep(String name, String kind, String state, Instant at, @Nullable Instant until,
		@Nullable UUID jobId) {

}
