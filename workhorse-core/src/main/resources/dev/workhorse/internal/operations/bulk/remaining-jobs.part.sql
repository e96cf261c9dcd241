-- A table expression for the jobs that the bulk action :id has yet to process, in order. The columns turn and place are
-- the sort key; see select-bulk-jobs.sql. The scan starts at the key (:from_turn, :from_place) that the action has
-- reached, so that it does not pass the deleted rows of all earlier steps.
-- Index: bulk_action_job_pk.
workhorse.bulk_action_job
where action_id = :id and (turn, place) >= (cast(:from_turn as bigint), cast(:from_place as numeric))
order by turn, place, job_id
