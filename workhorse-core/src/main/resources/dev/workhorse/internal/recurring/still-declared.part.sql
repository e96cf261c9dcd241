-- Whether a recurring job is meant to run, as a condition. A declaration lapses when a release drops it, but also when
-- its node fails to renew it, and when the last node stops.
-- Expects schedule, a row of recurring_job, and moment.at.
case
  when schedule.declared_by is null then true
  -- The last node has renewed all that its release declares.
  when not exists (select from workhorse.worker where worker.alive_until > workhorse.clock())
  then schedule.declared_until
    >= least(moment.at, (select max(declared_until) from workhorse.recurring_job) - interval '2 minutes')
  when schedule.declared_by in (select id from workhorse.worker where worker.alive_until > workhorse.clock()) then true
  -- Its node has gone. Another one that declares it keeps it on time, and takes it over when it lapses.
  else schedule.declared_until >= moment.at and schedule.next_at >= moment.at - interval '1 minute'
end
