-- Records that a failure job has undone steps of its dead letter, in a transaction that has run check-compensation.sql.
-- Locks: the link, which nobody else writes while the failure job is live.
-- Indexes: job_failure_pk.
update workhorse.job_failure
set compensated_at = workhorse.clock()
where job_id = :letter_id
  and compensated_at is null
