/**
 * Runs the latest request for each key, and emits events.
 */
@NullMarked
package dev.workhorse.conductor;

import org.jspecify.annotations.NullMarked;
