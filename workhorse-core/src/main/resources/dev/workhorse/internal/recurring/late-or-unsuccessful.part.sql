-- A condition: a recurring job is over a minute late, or has been unsuccessful for over an hour.
-- Expects status, from schedule-status.part.sql, and moment.at.
(status.next_at < moment.at - interval '1 minute' or status.unsuccessful_since < moment.at - interval '1 hour')
