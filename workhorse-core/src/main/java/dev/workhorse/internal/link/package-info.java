/**
 * Manages the links by which a dependent job or the callback of a group waits for other
 * jobs.
 * <p>
 * A blocked dependent has {@code after_id = job_id}, so only {@code check_each_waiter}
 * releases it. That function reads the links after a cursor and flags the last live
 * prerequisite as {@code watched}. A trigger stores a notice when the run of a watched
 * job is deleted. Before deciding, the function rereads all unsuccessful links, because
 * their jobs may have been recovered. So there is no counter that could drift. Some
 * sessions turn triggers off, so maintenance also looks for prerequisites that ended
 * without a notice.
 */
@NullMarked
package dev.workhorse.internal.link;

import org.jspecify.annotations.NullMarked;
