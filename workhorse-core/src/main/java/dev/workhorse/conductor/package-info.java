/**
 * The {@code Conductor} API, which enqueues jobs so that a newer request replaces an
 * older one with the same key, and emits events.
 */
@NullMarked
package dev.workhorse.conductor;

import org.jspecify.annotations.NullMarked;
