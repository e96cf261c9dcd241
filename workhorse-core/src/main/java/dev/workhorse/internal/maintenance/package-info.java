/**
 * Removes expired keys, finished jobs and other rows whose retention is over.
 * <p>
 * Finished jobs are removed before keys are freed, so no job is updated just before it is
 * deleted. Requests treat an expired key as free, but operators' queries, and searches
 * for data to erase, still find the key until maintenance frees it.
 */
@NullMarked
package dev.workhorse.internal.maintenance;

import org.jspecify.annotations.NullMarked;
