/**
 * Accepts requests for jobs: validates them, detects duplicates and replacements by their
 * keys, stores the jobs, and notifies workers after the commit.
 * <p>
 * A request inserts with {@code on conflict do nothing}: an update would rewrite the row
 * for each repeated request, and a unique violation would abort the caller's transaction.
 * If the key is taken, the request reads the key owner, which is the job that has the
 * key. After waiting for a lock on that job, the request decides with a new snapshot and
 * time, because the key may have expired meanwhile.
 * <p>
 * If a new job must wait for a started job with the same key, the new job's column
 * {@code after_id} and the started job's {@code next_id} point at each other. They are
 * set while the {@code job_run} row of the started job is locked. The column
 * {@code newer_id} names the job that took over a key. A request never claims its job
 * inside the caller's transaction, where a failed claim would fail the caller's commit.
 * <p>
 * The lock order is to lock existing jobs before inserting new ones, but the first try of
 * a batch usually inserts first. To avoid a deadlock, a batch that has inserted a job
 * never waits for a lock on an existing job. It rolls back and starts over instead.
 */
@NullMarked
package dev.workhorse.internal.accept;

import org.jspecify.annotations.NullMarked;
