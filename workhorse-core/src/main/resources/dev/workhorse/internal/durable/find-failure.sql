-- Reads how a dead letter, or a superseded or cancelled job, ended, for its failure handler.
-- Locks: none.
-- Index: job_outcome_pk.
select
  attempt, case when state = 'cancelled' then state else error_type end as error_type,
  error ->> case when state = 'cancelled' then 'reason' else 'message' end as error_message
from workhorse.job_outcome
where job_id = :letter_id
