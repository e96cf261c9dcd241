package dev.workhorse.internal.view;

import java.time.Instant;

/**
 * A paused queue, from which no jobs are claimed.
 *
 * @param queue the queue
 * @param pausedAt when it was paused
 * @param by who paused it
 * @param reason the reason
 */
public record PausedQueue(String queue, Instant pausedAt, String by, String reason) {

}
