-- Tries to lock the jobs of the given attempts. Returns the attempts that still have their lease, and whether each is
-- locked now. An attempt that another abort has asked to roll back is left to that abort, because each
-- would otherwise hold a lock that the other needs.
-- Locks: each job, then its job_run row; with :excludes_steps for update, which conflicts with an uncommitted step.
-- Never waits.
-- Indexes: job_pk, job_run_pk.
select
  given.job_id, given.fence,
  case
    when
      \ir ../../worker/recording/asked-to-unlock.part.sql
    then false
    when (select true from workhorse.job where id = given.job_id for no key update skip locked) is null then false
    when :excludes_steps then (
      select true
      \ir ../../worker/leased-run.part.sql
      for update skip locked
    )
    else (
      select true
      \ir ../../worker/leased-run.part.sql
      for no key update skip locked
    )
  end is true as locked
from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) as given (job_id, fence)
where (
  select true
  \ir ../../worker/leased-run.part.sql
)
