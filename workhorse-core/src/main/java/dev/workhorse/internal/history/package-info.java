/**
 * Keeps eight days of statistics by job type, such as counts and durations, summed over
 * all nodes.
 */
@NullMarked
package dev.workhorse.internal.history;

import org.jspecify.annotations.NullMarked;
