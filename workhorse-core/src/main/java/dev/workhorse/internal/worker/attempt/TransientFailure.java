package dev.workhorse.internal.worker.attempt;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The effects of a temporary failure on its job and on the breaker. Permanent failures,
 * unreadable payloads and cancelled attempts have none.
 *
 * @param errorType the class of the exception
 * @param isFailure whether the breaker counts it, which it does not if the handler asked
 * for a postponement
 * @param postponement how long to postpone the job instead of counting the attempt,
 * {@code null} to count it
 */
public record TransientFailure(String errorType, boolean isFailure, @Nullable Duration postponement) {

}
