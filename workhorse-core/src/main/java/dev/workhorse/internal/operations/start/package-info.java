/**
 * Starts a new job for an operator, from a payload that the operator has entered or as a
 * copy of a stored job.
 */
@NullMarked
package dev.workhorse.internal.operations.start;

import org.jspecify.annotations.NullMarked;
