-- A condition: the retention of a finished job is over. The job's own keep_until applies, or else the retention of its
-- state in :retentions_ms. Expects outcome, a row of job_outcome, and moment.at.
coalesce(
  outcome.keep_until <= moment.at,
  outcome.finished_at
    < moment.at - make_interval(secs => cast(cast(:retentions_ms as jsonb) ->> outcome.state as bigint) / 1000.0)
)
