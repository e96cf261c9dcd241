-- Defines root (id), the jobs whose data the bulk action :id will erase, and family (id), which adds the related jobs
-- and events, such as children, whose data is erased with theirs.
root as (
  select job_id as id from workhorse.bulk_action_job where action_id = :id
),
\ir ../../removal/family.part.sql
