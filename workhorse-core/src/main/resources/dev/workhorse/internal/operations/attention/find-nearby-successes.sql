-- Returns a row if :successes jobs of a type have succeeded since :since, among the :max_scanned jobs that were
-- accepted before a given one, and as many after it. Ids are ordered by time. No index has the outcomes of one type.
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
