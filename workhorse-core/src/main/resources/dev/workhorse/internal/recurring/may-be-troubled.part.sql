-- Whether late-or-unsuccessful.part.sql can hold, as a condition. It spares most schedules the lookup of their last
-- job.
-- Expects schedule, a row of recurring_job.
(
  schedule.next_at < (select workhorse.clock()) - interval '1 minute'
  or least(schedule.unsuccessful_since, schedule.last_at) < (select workhorse.clock()) - interval '1 hour'
)
