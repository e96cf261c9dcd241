/**
 * Removes expired keys, finished jobs and other rows whose retention is over.
 * <p>
 * Retention runs before keys are freed, so no job is updated just before it is deleted.
 * Requests treat an expired key as free; views and erasures see it until it is freed.
 */
@NullMarked
package dev.workhorse.internal.maintenance;

import org.jspecify.annotations.NullMarked;
