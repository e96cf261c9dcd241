-- Defines new_checkpoint for insert-checkpoint.part.sql from the parameters of one step.
-- Expects held (job_id), which has a row if the attempt still has its lease.
new_checkpoint as not materialized (
  select
    held.job_id, cast(:fence as bigint) as fence, cast(:name as text) as name, cast(:seq as integer) as seq,
    cast(:value as jsonb) as value, cast(:value_text as text) as value_text
  from held
)
