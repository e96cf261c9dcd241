-- An expression on a row of job_run: the job's own priority. A parked job needs it back when it stops being ready or
-- moves, since only ready jobs are returned after a pause. The next claim that meets the job parks it again.
case
  when -job_run.priority > workhorse.last_claimed_rank()
  then (select job.priority from workhorse.job where job.id = job_run.job_id)
  else job_run.priority
end
