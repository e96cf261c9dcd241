-- Flags a dead letter as compensated, which means that its failure handler has undone some of its steps. Run it in a
-- transaction that has already run check-compensation.sql.
-- Locks: the job_failure row, which nobody else writes until the failure handler's job has ended.
-- Indexes: job_failure_pk.
update workhorse.job_failure
set compensated_at = workhorse.clock()
where job_id = :letter_id
  and compensated_at is null
