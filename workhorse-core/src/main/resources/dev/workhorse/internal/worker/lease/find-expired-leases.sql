-- Finds attempts whose lease is over, and whether their node is live. Skips rows of a live node that another
-- transaction has locked: it could not renew their lease. The row of a dead node may be locked by that node itself.
-- Indexes: job_run_running_idx, job_run_pk.
select job_run.job_id, job_run.fence, coalesce(worker.alive_until > moment.at, false) as worker_alive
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
