package dev.workhorse.internal.worker.attempt;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The effects of a transient failure on its job and on the circuit breaker of its queue.
 * Permanent failures, unreadable payloads and cancelled attempts have no such record.
 *
 * @param errorType the class of the exception
 * @param isFailure whether the breaker counts the failure; false if the handler has asked
 * for a postponement
 * @param postponement how long to postpone the job instead of counting the attempt,
 * {@code null} to count it
 */
public record TransientFailure(String errorType, boolean isFailure, @Nullable Duration postponement) {

}
