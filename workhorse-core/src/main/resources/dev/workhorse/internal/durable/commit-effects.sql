-- Stores the results of several attempts' effects in one commit, and returns the positions of those that are stored.
-- commit-effect.sql finds out why any other was left out.
-- Locks: the job_run rows, for key share; skips locked ones.
-- Indexes: job_run_pk, checkpoint_pk.
with held as materialized (
  select given.*
  from unnest(
    cast(:job_id as uuid[]), cast(:fence as bigint[]), cast(:name as text[]), cast(:seq as integer[]),
    cast(:value as text[]), cast(:value_text as text[])
  ) with ordinality as given (job_id, fence, name, seq, value, value_text, place)
  where (
    select true
    \ir ../worker/leased-run.part.sql
    for key share skip locked
  )
),
new_checkpoint as not materialized (
  select job_id, fence, name, seq, cast(value as jsonb) as value, value_text from held
),
inserted as (
  \ir insert-checkpoint.part.sql
)
select held.place from held
