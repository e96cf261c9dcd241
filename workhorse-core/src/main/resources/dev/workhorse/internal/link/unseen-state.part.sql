-- A fragment with the last arguments of a coalesce call. They give the state of a prerequisite job that has been
-- deleted. If an earlier dependency check saw the prerequisite end without success, the state is the one that it
-- recorded. If a check has already read the prerequisite and recorded nothing, the state is 'succeeded'. Otherwise it
-- is 'removed'.
-- Expects job_link, and of_waiter, the id of the dependent job.
job_link.ended,
case
  when job_link.place <= (select checked from workhorse.job_waiter where job_id = of_waiter) then 'succeeded'
  else 'removed'
end
