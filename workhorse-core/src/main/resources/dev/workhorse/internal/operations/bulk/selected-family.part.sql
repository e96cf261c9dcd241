-- Defines root (id), the jobs selected for the bulk erasure :id, and family (id), which adds the related jobs and
-- events that are erased with them.
root as (
  select job_id as id from workhorse.bulk_action_job where action_id = :id
),
\ir ../../removal/family.part.sql
