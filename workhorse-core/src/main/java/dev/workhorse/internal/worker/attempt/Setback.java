package dev.workhorse.internal.worker.attempt;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The effects of a temporary failure on its job and its queue. Permanent failures,
 * unreadable payloads and cancelled attempts have none.
 *
 * @param errorType the class of the exception
 * @param isFailure whether the breaker counts it, which it does not if the handler asked
 * for a postponement
 * @param postponement how long to postpone the job instead of counting the attempt,
 * {@code null} to count it
 * @param pause how long to pause the queue, {@code null} for no pause
 */
public record Setback(String errorType, boolean isFailure, @Nullable Duration postponement, @Nullable Duration pause) {

}
