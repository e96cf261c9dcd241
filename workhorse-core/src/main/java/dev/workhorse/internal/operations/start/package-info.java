/**
 * Starts a new job for an operator, from a typed payload or as a copy of a stored job.
 */
@NullMarked
package dev.workhorse.internal.operations.start;

import org.jspecify.annotations.NullMarked;
