/**
 * Tracks the attempts that a node owns, and stores their results.
 */
@NullMarked
package dev.workhorse.internal.worker.recording;

import org.jspecify.annotations.NullMarked;
