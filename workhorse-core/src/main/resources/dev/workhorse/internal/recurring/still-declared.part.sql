-- A condition: a recurring job should still run, because it was created at run time or the application's code still
-- declares it. The declaring node keeps renewing a lease (declared_until). That lease expires when a new release drops
-- the recurring job, but also when the node fails to renew it or the last node stops. So the condition also checks
-- which nodes are live.
-- The enclosing query must provide schedule, a row of recurring_job, and moment.at, the current time.
case
  when schedule.declared_by is null then true
  -- No node is live. The last node renewed all recurring jobs of its release at about the same time.
  when not exists (select from workhorse.worker where worker.alive_until > workhorse.clock())
  then schedule.declared_until
    >= least(moment.at, (select max(declared_until) from workhorse.recurring_job) - interval '2 minutes')
  when schedule.declared_by in (select id from workhorse.worker where worker.alive_until > workhorse.clock()) then true
  -- The declaring node is gone. If another node declares the recurring job too, that node keeps it on time, and takes
  -- over the lease within a minute after it expires. Only a node that has the handler can do so.
  else schedule.next_at >= moment.at - interval '1 minute' and (
    schedule.declared_until >= moment.at
    or schedule.declared_until >= moment.at - interval '1 minute'
      and schedule.type in (select unnest(types) from workhorse.worker where worker.alive_until > workhorse.clock())
  )
end
