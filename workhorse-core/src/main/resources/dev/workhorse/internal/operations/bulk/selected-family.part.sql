-- Defines root (id), the jobs of the erasure :id, and their family.
root as (
  select job_id as id from workhorse.bulk_action_job where action_id = :id
),
\ir ../../removal/family.part.sql
