/**
 * The durable steps of handlers: checkpoints, effects, sleeps, children and waits for
 * events.
 */
@NullMarked
package dev.workhorse.internal.durable;

import org.jspecify.annotations.NullMarked;
