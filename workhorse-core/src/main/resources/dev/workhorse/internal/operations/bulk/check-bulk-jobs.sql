-- Returns those of the given jobs that a bulk action should still count as its own: it applies to them, or it may
-- already have removed them together with a relative. A retry decides that by itself, once it has locked the jobs.
-- Omits jobs that a request has replaced since they were selected, and in a redrive those that start over with an
-- ancestor. An erasure keeps all, and checks them with check-erased-jobs.sql.
-- Locks: none. The caller has locked the jobs.
-- Indexes: job_pk, job_run_pk, job_outcome_pk.
select given.id
from unnest(cast(:ids as uuid[]), cast(:replacements as integer[])) as given (id, replacements)
where (:kind = 'erase' or (select job.replacements = given.replacements from workhorse.job where job.id = given.id))
  and (
    :kind <> 'redrive'
    or not exists (
      select from workhorse.lineage(given.id) as line where line.distance > 0 and line.id = any (cast(:ids as uuid[]))
    )
  )
  and (
    :kind in ('retry', 'erase')
    or workhorse.bulk_action_applies(:kind, given.id, :run_at)
    or (:kind = 'cancel' and (select state = 'cancelled' from workhorse.job_outcome where job_id = given.id))
  )
