-- Finds up to 1,000 attempts whose lease has expired, and tells whether their node is known and live.
-- Locks: the runs of live nodes. Skips a locked one, because its node could not renew that lease. Returns the run of a
-- dead node even if it is locked, since that node's own transaction may hold it.
-- Indexes: job_run_running_idx, job_run_pk, worker_pk.
select
  job_run.job_id, job_run.fence, worker.id is not null as worker_known,
  coalesce(worker.alive_until > moment.at, false) as worker_alive
from workhorse.job_run
cross join (select workhorse.clock() as at) as moment
left join workhorse.worker on worker.id = job_run.worker
where job_run.state = 'running'
  and job_run.lease_until < moment.at
  and case
    when worker.alive_until > moment.at
    then (select true from workhorse.job_run as run where run.job_id = job_run.job_id for no key update skip locked)
    else true
  end
limit 1000
