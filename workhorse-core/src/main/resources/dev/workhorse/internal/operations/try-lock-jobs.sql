-- Locks jobs, then their runs, without waiting. Returns those that others hold. Indexes: job_pk, job_run_pk.
select given.id
from unnest(cast(:ids as uuid[])) as given (id)
where case
  when (select true from workhorse.job where id = given.id for update skip locked) is null
    then (select true from workhorse.job where id = given.id)
  when (select true from workhorse.job_run where job_id = given.id for no key update skip locked) is null
    then (select true from workhorse.job_run where job_id = given.id)
end
