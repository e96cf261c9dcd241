-- Tries to lock the given jobs in order, in the same lock modes as lock-job.sql. If a job waits for an earlier job of
-- its key, that earlier job is locked too. Stops at the first job that another transaction has locked, and returns it,
-- with the number of given jobs locked so far. Returns no row if all are locked.
-- Locks: each job, then its job_run row. Never waits.
-- Indexes: job_pk, job_run_pk. The query compares after_id with nullif, because with "<>" the planner could scan the
-- whole index job_run_after_uq.
select needed.id, needed.deletes, needed.ord - 1 as locked
from (
  select pair.id, pair.deletes, given.ord
  from unnest(cast(:ids as uuid[])) with ordinality as given (id, ord)
  cross join lateral (
    select given.id, :deletes as deletes
    union all
    select after_id, false from workhorse.job_run where job_id = given.id and nullif(after_id, job_id) is not null
    offset 0
  ) as pair
  order by given.ord
  offset 0
) as needed
where case
  when case
    when needed.deletes and (select worker is null from workhorse.job_run where job_id = needed.id)
    then (select true from workhorse.job where id = needed.id for update skip locked)
    else (select true from workhorse.job where id = needed.id for no key update skip locked)
  end is null
    then (select true from workhorse.job where id = needed.id)
  when (select true from workhorse.job_run where job_id = needed.id for no key update skip locked) is null
    then (select true from workhorse.job_run where job_id = needed.id)
end
limit 1
