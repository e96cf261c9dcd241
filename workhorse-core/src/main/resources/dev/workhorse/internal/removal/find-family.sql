-- Lists the given jobs, plus the related jobs and events that may have copied their personal data, and whose data must
-- therefore be erased too (see family.part.sql).
-- Locks: none.
-- Indexes: job_pk, job_child_uq, job_run_pk, checkpoint_pk, job_event_pk, job_failure_pk, job_link_pk,
-- event_emitter_idx, job_origin_pk.
with recursive root as (
  select unnest(cast(:ids as uuid[])) as id
),
\ir family.part.sql
select family.id from family order by family.id
