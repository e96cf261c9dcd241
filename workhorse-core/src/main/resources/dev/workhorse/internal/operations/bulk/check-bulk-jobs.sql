-- Returns the jobs that an action still applies to and that no request has replaced since the count, and those that it
-- may have changed together with a relative. The caller has locked them. Indexes: job_pk, job_outcome_pk.
select given.id
from unnest(cast(:ids as uuid[]), cast(:replacements as integer[])) as given (id, replacements)
where (select job.replacements = given.replacements from workhorse.job where job.id = given.id)
  and (
    workhorse.bulk_action_applies(:kind, given.id, :run_at)
    or (:kind = 'cancel' and (select state = 'cancelled' from workhorse.job_outcome where job_id = given.id))
    or (:kind = 'retry' and (select state = 'failed' from workhorse.job_outcome where job_id = given.id) is not true)
  )
