/**
 * Turns application events into jobs for durable listeners.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.event;

import org.jspecify.annotations.NullMarked;
