/**
 * Implements waiting for results, and signals.
 * <p>
 * A signal is an event named after its job, which no node dispatches or prunes.
 */
@NullMarked
package dev.workhorse.internal.workflow;

import org.jspecify.annotations.NullMarked;
