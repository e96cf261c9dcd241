/**
 * Accepts requests for jobs: validates them, detects duplicates and replacements by their
 * keys, stores the jobs, and notifies workers after the commit.
 * <p>
 * A request inserts with {@code on conflict do nothing}: an update would rewrite the row
 * on a replay, and a unique violation would abort the caller's transaction. If the key is
 * taken, the request reads the key owner, which is the job that has the key. After
 * waiting for a lock on that job, the request decides with a new snapshot and time,
 * because a window may have ended.
 * <p>
 * If a new job must wait for a started one, {@code after_id} and {@code next_id} link the
 * two while the {@code job_run} row of the started job is locked. {@code newer_id} names
 * the job that took over a key. A request never claims its job inside the caller's
 * transaction, where a failed claim would fail the caller's commit.
 * <p>
 * The lock order is to lock existing jobs before inserting new ones, but the first try of
 * a batch usually inserts first. To avoid a deadlock, a batch that has inserted a job
 * never waits for a lock on an existing job. It rolls back and starts over instead.
 */
@NullMarked
package dev.workhorse.internal.accept;

import org.jspecify.annotations.NullMarked;
