/**
 * The API for enqueueing jobs, and its options.
 */
@NullMarked
package dev.workhorse;

import org.jspecify.annotations.NullMarked;
