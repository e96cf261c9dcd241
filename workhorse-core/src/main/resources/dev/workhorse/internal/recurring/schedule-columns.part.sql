-- The select-list columns that describe a recurring job, as the Java method StoredSchedules.readRecurringJob reads
-- them. The statement must add next_at itself.
-- Expects schedule, a row of recurring_job, and status, from schedule-status.part.sql.
schedule.name, schedule.type, schedule.queue, schedule.cron, schedule.every_s, schedule.fixed_delay,
schedule.runs_from, schedule.runs_until, schedule.zone, schedule.overlap, schedule.catch_up,
schedule.declared_by is not null as declared, schedule.last_at, schedule.last_job_id,
status.last_state, schedule.skipped, schedule.skipped_at, status.unsuccessful_since,
schedule.paused ->> 'by' as paused_by, schedule.paused ->> 'reason' as pause_reason,
cast(schedule.paused ->> 'at' as timestamptz) as paused_at
