-- Reorders the jobs of a bulk action so that dependencies are respected. If the action removes jobs, a dependent is
-- processed before its prerequisites. If it retries or redrives dead letters, a dependent is processed after them. This
-- applies at any depth, even through jobs that are not selected. The order is stored in the sort key
-- bulk_action_job.turn. Only the jobs of the list :linked_id can have dependents.
-- Locks: the bulk_action_job rows that it updates.
-- Indexes: bulk_action_pk, bulk_action_job_pk, bulk_action_job_id_idx, job_link_job_idx, job_run_pk,
-- job_outcome_pk.
with recursive direct as materialized (
  select selected.job_id, link.waiter_id
  from workhorse.bulk_action_job as selected
  cross join lateral workhorse.links_to(selected.job_id) as link
  where selected.action_id = :linked_id
),
reached (job_id, turn, waits) as (
  select
    head.job_id, (select turn from workhorse.bulk_action_job where job_id = head.job_id and action_id = :id limit 1),
    false
  -- Starting only from jobs that depend on no selected job keeps the work linear.
  from (select job_id from direct except select waiter_id from direct) as head
  union
  select
    link.waiter_id,
    case when :removes then least(own.turn, reached.turn - 1) else greatest(own.turn, reached.turn + 1) end, true
  from reached
  cross join lateral workhorse.links_to(reached.job_id) as link
  left join lateral (
    select turn from workhorse.bulk_action_job where job_id = link.waiter_id and action_id = :id limit 1
  ) as own on true
  where case
    when own.turn is not null then true
    when :removes then (select true from workhorse.job_run where job_id = link.waiter_id)
    -- Stop at a job that a successor has taken over from, because its dependents now wait for that successor.
    else (
      select state = 'failed' and workhorse.successor(job_id) is null
      from workhorse.job_outcome
      where job_id = link.waiter_id
    )
  end
),
corrected as materialized (
  select
    (select ctid from workhorse.bulk_action_job where job_id = found.job_id and action_id = :id limit 1) as row_id,
    case when :removes then min(found.turn) else max(found.turn) end as turn
  -- The limit stops the recursion on a cycle. A cycle can arise when a job takes over from one of its own indirect
  -- prerequisites.
  from (
    select * from reached limit (select 100000 + 1000 * total from workhorse.bulk_action where id = :id)
  ) as found
  where found.waits
  group by found.job_id
)
update workhorse.bulk_action_job
set turn = corrected.turn
from corrected
where bulk_action_job.ctid = corrected.row_id
  and bulk_action_job.turn <> corrected.turn
