-- Returns a row if at least :successes jobs of a type have succeeded since :since. No index lists outcomes by type, so
-- it looks only at the :max_scanned jobs accepted just before the job :job_id, and as many just after it. It finds
-- those by id, because ids are ordered by time.
-- Locks: none.
-- Indexes: job_pk, job_outcome_pk.
select true
from (
  (select id, type from workhorse.job where id < :job_id order by id desc limit :max_scanned)
  union all
  (select id, type from workhorse.job where id > :job_id order by id limit :max_scanned)
) as nearby
where case when nearby.type = :type then (
  select state = 'succeeded' and finished_at >= cast(:since as timestamptz)
  from workhorse.job_outcome
  where job_id = nearby.id
) end
offset :successes - 1
limit 1
