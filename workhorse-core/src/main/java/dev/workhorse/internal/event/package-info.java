/**
 * Emits events, and stores the subscriptions of handlers and the durable listeners.
 */
@NullMarked
package dev.workhorse.internal.event;

import org.jspecify.annotations.NullMarked;
