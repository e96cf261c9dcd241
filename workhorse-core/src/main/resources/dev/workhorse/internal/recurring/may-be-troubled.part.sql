-- A cheap pre-check: a condition that is false if the recurring job can be neither over a minute late nor unsuccessful
-- for over an hour. It saves looking up the last job of most recurring jobs.
-- Expects schedule, a row of recurring_job.
(
  schedule.next_at < (select workhorse.clock()) - interval '1 minute'
  or least(schedule.unsuccessful_since, schedule.last_at) < (select workhorse.clock()) - interval '1 hour'
)
