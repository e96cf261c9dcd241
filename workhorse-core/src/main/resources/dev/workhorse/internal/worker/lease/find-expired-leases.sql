-- Finds up to 1,000 running jobs whose lease has expired, and returns whether their node has a row in worker and is
-- still live.
-- Locks: the job_run rows of jobs on live nodes. A row that is already locked is left out, because that lock kept the
-- node from renewing the lease. A job of a dead node is returned even if its row is locked, since the lock may belong
-- to a transaction that the dead node left open.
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
