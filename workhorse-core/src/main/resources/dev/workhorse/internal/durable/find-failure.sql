-- Reads how a dead letter ended, for its failure handler.
-- Locks: none.
-- Index: job_outcome_pk.
select attempt, error_type, error ->> 'message' as error_message
from workhorse.job_outcome
where job_id = :letter_id
