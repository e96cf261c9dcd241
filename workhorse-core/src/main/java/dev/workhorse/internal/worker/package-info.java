/**
 * The worker of a node, which {@code WorkerPool} assembles. The map in
 * {@code docs/architecture.md} says which subpackage may import which.
 * <p>
 * A transactional handler locks its {@code job_run} row and checks its fencing token just
 * before it commits, so its checkpoints need no lock. Other checkpoints lock that row
 * {@code for key share}, and ending a begun attempt locks it {@code for update}. Both
 * kinds of transaction hold a shared advisory lock, by which {@code AttemptTransactions}
 * finds their sessions.
 * <p>
 * When a handler suspends to wait, that is stored like any other result: the row becomes
 * {@code waiting}, with its timeout as {@code run_at}. Only the resumed attempt decides,
 * while it holds the lease, whether the awaited event came before the timeout. A
 * postponement is one row of {@code job_event}, which the next one replaces, so
 * {@code job_run} needs no column for it.
 */
@NullMarked
package dev.workhorse.internal.worker;

import org.jspecify.annotations.NullMarked;
