-- Corrects the order of a bulk action by links, and returns the action. A job that is to be removed goes before all
-- that it waits for, and a dead letter goes after them, at any depth and also through jobs that are not selected.
-- Locks: the entries that it moves.
-- Indexes: bulk_action_pk, bulk_action_job_pk, bulk_action_job_id_idx, job_link_job_idx, job_run_pk,
-- job_outcome_pk.
with recursive direct as materialized (
  select selected.job_id, link.waiter_id
  from workhorse.bulk_action_job as selected
  cross join lateral workhorse.links_to(selected.job_id) as link
  where selected.action_id = :id
    and (:removes or :recovers)
),
reached (job_id, turn, waits) as (
  select
    head.job_id, (select turn from workhorse.bulk_action_job where job_id = head.job_id and action_id = :id limit 1),
    false
  -- Starting only from the heads of chains keeps the work linear.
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
    -- The waiters of a job that was taken over now wait for its successor.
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
  -- The limit ends a cycle, which a job can close by taking over from its own prerequisite's prerequisite.
  from (
    select * from reached limit (select 100000 + 1000 * total from workhorse.bulk_action where id = :id)
  ) as found
  where found.waits
  group by found.job_id
),
moved as (
  update workhorse.bulk_action_job
  set turn = corrected.turn
  from corrected
  where bulk_action_job.ctid = corrected.row_id
    and bulk_action_job.turn <> corrected.turn
)
select * from workhorse.bulk_action where id = :id
