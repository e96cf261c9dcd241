package dev.workhorse.operations;

import java.time.Instant;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A named piece of work that a handler has completed, or something that it waits for. A
 * durable handler stores these steps, so that it can resume after a wait or a crash.
 *
 * @param name the name of the step
 * @param kind {@code checkpoint}, {@code child}, {@code sleep}, {@code event},
 * {@code signal} or {@code question}
 * @param state {@code done}, {@code waiting}, {@code timed-out}, {@code abandoned} if the
 * job ended first, or {@code failed} if its work threw and the handler went on, so that
 * the name may be listed again; for a child the state of its job
 * @param at when it was done or began
 * @param until when a wait times out, {@code null} for no limit
 * @param jobId the child, {@code null} for other steps
 */
public record JobStep(String name, String kind, String state, Instant at, @Nullable Instant until,
		@Nullable UUID jobId) {

}
