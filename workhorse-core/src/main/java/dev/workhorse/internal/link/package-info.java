/**
 * Manages the links by which a dependent job, or the callback of a group, waits for other
 * jobs (its prerequisites).
 * <p>
 * A blocked dependent has {@code after_id = job_id}, so only the SQL function
 * {@code check_each_waiter} unblocks it, or for a plain link of a chain
 * {@code record-prerequisite-successes.sql}. That function reads the links that it has
 * not checked yet, and flags the last unfinished prerequisite as {@code watched}. When a
 * watched job ends and its {@code job_run} row is deleted, a trigger inserts a
 * {@code link_notice} row, which causes the next check. Before it unblocks, fails or
 * cancels a dependent, the function rereads all unsuccessful prerequisites, because they
 * may have been retried or redriven. So there is no counter that could drift. Some
 * sessions turn triggers off, so maintenance also looks for prerequisites that ended
 * without a {@code link_notice} row.
 */
@NullMarked
package dev.workhorse.internal.link;

import org.jspecify.annotations.NullMarked;
