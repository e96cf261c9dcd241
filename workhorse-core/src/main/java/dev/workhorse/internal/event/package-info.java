/**
 * Emits events and stores the subscriptions of handlers.
 */
@NullMarked
package dev.workhorse.internal.event;

import org.jspecify.annotations.NullMarked;
