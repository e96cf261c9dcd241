/**
 * Links, by which a dependent job or the callback of a group waits for other jobs.
 * <p>
 * A waiter waits behind itself ({@code after_id = job_id}), so only
 * {@code check_each_waiter} releases it. That reads links past a cursor and marks the
 * last live job as {@code watched}; a trigger leaves a notice when that run is deleted.
 * Before deciding, it rereads all unsuccessful links, whose jobs may have been recovered.
 * So there is no counter that could drift. Some sessions turn triggers off, so
 * maintenance also looks for missed ends.
 */
@NullMarked
package dev.workhorse.internal.link;

import org.jspecify.annotations.NullMarked;
