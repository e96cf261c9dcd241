/**
 * Pauses and resumes queues automatically: when a handler asks for a pause, or when a
 * circuit breaker opens after repeated failures. A queue is paused while it has a row in
 * {@code queue_control}. Claims check only that row. The row contains no error message,
 * so erasing a job leaves no copy of its data there.
 */
@NullMarked
package dev.workhorse.internal.worker.pause;

import org.jspecify.annotations.NullMarked;
