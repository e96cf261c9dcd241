/**
 * Claims jobs, in the order and within the limits of their queue, and forms batches.
 * <p>
 * A job that is claimed for a free handler thread uses up an attempt. A job that is
 * prefetched before a thread is free has {@code job_run.ahead} set, until a heartbeat or
 * a checkpoint shows that it has begun. A job's count of node {@code crashes} starts
 * again after a checkpoint, since a workflow may outlive many nodes. Limits also count
 * handlers that still run after their attempt has ended: the transaction that ends such
 * an attempt inserts a row into {@code lingering_handler}. In an ordered queue, only the
 * first job of each concurrency key can be claimed, whatever its state, so the order does
 * not depend on when jobs are made ready.
 * <p>
 * A queue with limits has two claim statements, and {@code LimitedClaimShortcuts} chooses
 * between them. Both take the same locks, and count and order jobs with the same stored
 * functions, so nodes can use them side by side.
 * <p>
 * The class {@code ClaimScanState} only narrows down where a claim of a queue with limits
 * looks. Limits and order are checked under locks, so it can delay a job but never start
 * a wrong one. The exception is the count of running jobs for the limit of a whole queue,
 * which relies on {@code RunningJobsScanStart} being exact.
 */
@NullMarked
package dev.workhorse.internal.worker.claim;

import org.jspecify.annotations.NullMarked;
