/**
 * Job handlers and the context that they run in.
 * <p>
 * A request outside a transaction can start its job at once if this node has spare
 * capacity, so the handler may begin before {@code enqueue} returns. To keep the chance
 * to cancel a job before it starts, give it a delay. These jobs never start that early,
 * but wait until a worker claims them: jobs that are enqueued in a batch; delayed,
 * debounced, throttled and dependent jobs; jobs with a {@code Conductor} key, a deadline,
 * a concurrency key, a batch handler, only one attempt or a payload above 8 KB; all jobs
 * of a queue with limits or a concurrency of 1; and all jobs while an old PostgreSQL
 * snapshot blocks vacuum.
 * <p>
 * If its jobs are quick, a node reserves (claims ahead) about 50 ms of work before it has
 * capacity to run that work, and can take 200 ms to notice a more urgent job. Reserved
 * jobs show as running. The node releases them after half a second, or when it learns of
 * a pause, purge or cancellation, and they lose no attempt if it dies. Jobs with one
 * attempt are never reserved, so that a crash cannot start them twice.
 * <p>
 * A busy node delays storing a successful result by up to 20 ms, so that one statement
 * can store several results. It stores a result at once if it is a failure, ends the last
 * attempt, or commits with a transactional handler. It also does so if the job has a
 * deadline or any key but an idempotency key, is a child, recurs, is in a queue with
 * limits, or is known to be awaited.
 * <p>
 * A finished job can be removed later than its retention says: by one clean-up interval
 * for every 1,000 jobs that are kept because a related job needs them. A handler's
 * {@code cancelledRetention} is ignored if the job is cancelled while no node with that
 * handler runs. A superseded job is kept as long as a succeeded one.
 * <h2>Rare cases of a handler's transaction</h2>
 * <ul>
 * <li>The work of a step may throw a checked exception that the handler does not declare.
 * A transactional handler then rolls back. A handler that is only {@code @Transactional}
 * also rolls back, except in three cases: it names the exception in
 * {@code noRollbackFor}; a retry or fallback runs outside its transaction; or this run
 * has already done a checkpoint or an effect.
 * <li>A handler that is only {@code @Transactional} and catches an SQL error fails
 * permanently, unless the failed statement was the only one in its transaction and a
 * plain JDBC call. A batch is retried instead.
 * <li>If a batch handler that is only {@code @Transactional} fails one item, its
 * transaction still commits. If that transaction is aborted or rollback-only, the other
 * items run again without using an attempt.
 * <li>A {@code @Transactional} service that begins its own transaction commits on a
 * checked exception. It rolls back if the handler was interrupted, has lost its lease, or
 * has seen {@code isCancelled()} return true.
 * <li>A handler's commit waits for a caller that has locked its job. After a second, the
 * handler rolls back if another session waits for its rows. On Citus, or without the
 * right to read {@code pg_locks}, Workhorse cannot see such waits, and always rolls the
 * handler back.
 * <li>A handler that invokes the key of its own job locks that job until the commit, so
 * make that call last. Until then, {@code cancel}, a purge and an erasure wait. An abort
 * or a timeout rolls the handler back, and so does {@code cancelAndInterrupt} once the
 * lease has ended. A handler cannot invoke its own {@code dedupeKey}; use {@code latest}.
 * </ul>
 */
@NullMarked
package dev.workhorse.handler;

import org.jspecify.annotations.NullMarked;
