/**
 * Pauses that begin and end without an operator: those of handlers, and the breaker.
 */
@NullMarked
package dev.workhorse.internal.worker.pause;

import org.jspecify.annotations.NullMarked;
