/**
 * Claims jobs for this node, in the order and within the concurrency and rate limits of
 * their queue, and groups them into batches.
 * <p>
 * A claim for a free handler thread uses up one of the job's attempts. A node can also
 * prefetch a job before a thread is free. The column {@code job_run.ahead} marks such a
 * job until a heartbeat or a checkpoint shows that its handler has begun. The column
 * {@code crashes} counts how often a job's node has died. A checkpoint resets this count,
 * because a long workflow may outlive many nodes.
 * <p>
 * A handler may keep running after its attempt has ended. It still counts against the
 * limits, because the transaction that ends the attempt records it in the table
 * {@code lingering_handler}.
 * <p>
 * An ordered queue runs the jobs of each concurrency key one at a time. Only the first
 * job of a key can be claimed: even while it is not ready, later jobs wait for it. The
 * order therefore does not depend on when jobs become ready.
 * <p>
 * A queue with limits is claimed with {@code claim-within-limits.sql} or, if it has few
 * ready jobs, the cheaper {@code claim-few-jobs.sql}. {@code LimitedClaimShortcuts}
 * chooses between them. Both take the same locks, and count and order jobs with the same
 * stored functions, so different nodes can use them at the same time.
 * <p>
 * {@code ClaimScanState} remembers which rows the next claim can skip. If it is out of
 * date, a job may start late, but never against a limit or out of order, because the SQL
 * checks both under locks. There is one exception: to enforce the limit of a whole queue,
 * a claim counts only the running jobs that started since the time kept by
 * {@code RunningJobsScanStart}, so that time must never be too late.
 */
@NullMarked
package dev.workhorse.internal.worker.claim;

import org.jspecify.annotations.NullMarked;
