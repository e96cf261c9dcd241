-- Enqueues one job that has runAt, is debounced, or has a time slot. This is accept-jobs.sql for a single request,
-- which needs no arrays.
-- Locks and index: those of accept-jobs.sql.
with
\ir request.part.sql,
\ir accept-free.part.sql
