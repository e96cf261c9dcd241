/**
 * The worker of a node, which {@code WorkerPool} assembles. The map in
 * {@code docs/architecture.md} says which subpackage may import which.
 * <p>
 * A transactional handler locks its run and checks the fence just before it commits, so
 * its steps need no lock. Other steps lock the run {@code for key share}, and ending a
 * begun attempt locks it {@code for update}. Both kinds of transaction hold a shared
 * advisory lock, by which {@code AttemptTransactions} finds their sessions.
 * <p>
 * A suspension is a result: the run becomes {@code waiting}, with its timeout as
 * {@code run_at}. Only the resumed attempt decides, under its fence, whether an event
 * came in time. A postponement is one row of {@code job_event}, which the next one
 * replaces, so {@code job_run} needs no column for it.
 */
@NullMarked
package dev.workhorse.internal.worker;

import org.jspecify.annotations.NullMarked;
