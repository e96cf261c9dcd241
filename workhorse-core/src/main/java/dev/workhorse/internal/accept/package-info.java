/**
 * Accepts requests for jobs: validates them, decides them by their keys, stores the jobs,
 * and notifies workers after the commit.
 * <p>
 * A request inserts with {@code on conflict do nothing}: an update would rewrite the row
 * on a replay, and a unique violation would abort the caller's transaction. If the key is
 * taken, the request reads the key owner, which is the job that has the key. After
 * waiting for a lock on that job, the request decides with a new snapshot and time,
 * because a window may have ended.
 * <p>
 * If a new job must wait for a started one, {@code after_id} and {@code next_id} link the
 * two under the lock of the started run. {@code newer_id} names the job that took over a
 * key. A request never claims its job inside the caller's transaction, where a failed
 * claim would fail the caller's commit.
 * <p>
 * The first round of a batch usually begins with the inserts, against the lock order.
 * Once a batch has inserted a job, it therefore never waits for a key owner, but rolls
 * back and starts over.
 */
@NullMarked
package dev.workhorse.internal.accept;

import org.jspecify.annotations.NullMarked;
