/**
 * Pauses that begin and end without an operator: those of handlers, and the breaker. A
 * queue is paused while it has a row in {@code queue_control}, which is all that claims
 * and old nodes look at. That row holds no error message, so an erasure leaves no copy.
 */
@NullMarked
package dev.workhorse.internal.worker.pause;

import org.jspecify.annotations.NullMarked;
