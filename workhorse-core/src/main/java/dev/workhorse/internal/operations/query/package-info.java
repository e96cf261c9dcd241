/**
 * Reads jobs, keys, dead letters and counts for operators. Its only write is the cache of
 * statistics.
 */
@NullMarked
package dev.workhorse.internal.operations.query;

import org.jspecify.annotations.NullMarked;
