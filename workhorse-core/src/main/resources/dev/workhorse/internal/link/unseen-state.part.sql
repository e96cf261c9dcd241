-- The state of a removed prerequisite, as arguments of coalesce. Expects job_link and of_waiter.
job_link.ended,
case
  when job_link.place <= (select checked from workhorse.job_waiter where job_id = of_waiter) then 'succeeded'
  else 'removed'
end
