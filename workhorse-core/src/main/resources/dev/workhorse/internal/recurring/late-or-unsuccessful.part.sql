-- A condition: a recurring job is over a minute late, or has been unsuccessful for over an hour.
-- The enclosing query must provide status, the row that schedule-status.part.sql returns, and moment.at, the current
-- time.
(status.next_at < moment.at - interval '1 minute' or status.unsuccessful_since < moment.at - interval '1 hour')
