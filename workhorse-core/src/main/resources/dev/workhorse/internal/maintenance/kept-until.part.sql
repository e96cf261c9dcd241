-- An expression: until when retention keeps a finished job. The time that its handler has set comes first. Unless a
-- node has set a time for failed jobs, a dead letter stays while it is open, and then for 14 days.
-- Expects outcome, a row of job_outcome, and retention, the row of the function retentions.
coalesce(outcome.keep_until, case
  when outcome.state = 'cancelled' then outcome.finished_at + retention.cancelled
  when outcome.state <> 'failed' then outcome.finished_at + retention.succeeded
  when retention.open_letters_expire then outcome.finished_at + retention.failed
  else greatest(outcome.finished_at + retention.failed, coalesce(outcome.closed_at + interval '336 hours', 'infinity'))
end)
