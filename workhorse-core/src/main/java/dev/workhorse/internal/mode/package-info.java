/**
 * The differences between a worker and a manual node, which runs jobs on the caller's
 * thread, as in tests.
 */
@NullMarked
package dev.workhorse.internal.mode;

import org.jspecify.annotations.NullMarked;
