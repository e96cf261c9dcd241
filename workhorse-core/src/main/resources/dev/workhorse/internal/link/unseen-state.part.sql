-- Arguments for coalesce that give the state of a prerequisite whose job was removed. The state is the unsuccessful one
-- that a dependency check recorded, or 'succeeded' if a check has passed the prerequisite without recording one, or
-- else 'removed'.
-- Expects job_link, and of_waiter, the id of the dependent job.
job_link.ended,
case
  when job_link.place <= (select checked from workhorse.job_waiter where job_id = of_waiter) then 'succeeded'
  else 'removed'
end
