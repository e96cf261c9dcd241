-- For the preview of a bulk action, counts the jobs that were not selected but will end or start as a side effect.
-- Returns one row per kind of effect, with a few job types and one example job. The effects are:
-- - If :removes is true, the selected jobs end in the state :ending. Their children and dependents may end with them,
--   and a dependent or parent that has nothing left to wait for continues.
-- - If :reruns is true, the rerun jobs whose prerequisite is still failed or removed will fail again.
-- - Each job that fails starts its failure handler, if it has one. So does a job that is cancelled after a step, if
--   its failure handler asks for that (see fail_cancelled). That includes the selected jobs, and is the only effect
--   for which all of them are read.
-- It starts from two lists of the count: the selected jobs that may have related jobs (:linked_id), and the related
-- jobs that a retry reruns or an erasure cancels (:notes_id).
-- Locks: none.
-- Indexes: bulk_action_job_pk, bulk_action_job_id_idx, job_pk, job_child_uq, job_link_pk, job_link_job_idx,
-- job_run_pk, job_outcome_pk, job_wait_pk, job_waiter_pk, job_link_unsuccessful_idx, failure_handler_pk, checkpoint_pk.
with recursive spreading (job_id, state, selected) as (
  select listed.job_id, cast(:ending as text), listed.action_id = :linked_id
  from workhorse.bulk_action_job as listed
  where listed.action_id in (:linked_id, :notes_id)
    and :removes
    and (select true from workhorse.job_run where job_run.job_id = listed.job_id)
  union
  select other.job_id, other.state, false
  from spreading
  cross join lateral (
    select job.id, 'cancelled'
    from workhorse.job
    where job.parent_id = spreading.job_id
      and job.cancel_with_parent
      and (select true from workhorse.job_run where job_run.job_id = job.id)
    union all
    select link.waiter_id, workhorse.link_verdict(link.kind, spreading.state)
    from workhorse.links_to(spreading.job_id) as link
    where workhorse.link_verdict(link.kind, spreading.state) is not null
      and (select after_id = job_id from workhorse.job_run where job_id = link.waiter_id)
    union all
    -- Another prerequisite of this job may have failed already, and then the job fails instead of being cancelled.
    select spreading.job_id, max(workhorse.link_verdict(link.kind, link.state))
    from workhorse.links_of(spreading.job_id) as link
    where not spreading.selected and link.state in ('failed', 'removed')
    offset 0
  ) as other (job_id, state)
  where other.state is not null
    and (
      select true from workhorse.bulk_action_job where job_id = other.job_id and action_id in (:id, :notes_id) limit 1
    ) is null
),
ending as materialized (
  select job_id, max(state) as state, bool_or(selected) as selected from spreading group by job_id
),
-- The jobs that wait for the ending jobs but do not end with them, and how many of their prerequisites and children
-- end.
waiter as materialized (
  select job_id, count(*) filter (where by_link) as links, count(*) filter (where not by_link) as children
  from (
    select link.waiter_id, true from ending cross join lateral workhorse.links_to(ending.job_id) as link
    union all
    select job.parent_id, false
    from ending
    cross join lateral (select parent_id, child_name from workhorse.job where id = ending.job_id limit 1) as job
    where (
      select wait.ended_at is null and wait.fence = (select fence from workhorse.job_run where job_id = wait.job_id)
      from workhorse.job_wait as wait
      where wait.job_id = job.parent_id and wait.name = job.child_name
    )
    union all
    select ending.job_id, null from ending
  ) as wait (job_id, by_link)
  group by job_id
  having count(by_link) = count(*)
),
freed as (
  select waiter.job_id, case
    when run.after_id = waiter.job_id then (
      select coalesce(
        max(workhorse.link_verdict(link.kind, link.state)) filter (where not link.live),
        case when run.run_at > workhorse.clock() then 'scheduled' else 'started' end
      )
      from (
        select kind, state, state in ('scheduled', 'ready', 'running', 'waiting') as live
        from workhorse.links_of(waiter.job_id)
        where state <> 'succeeded'
      ) as link
      having count(*) filter (where link.live) = waiter.links and waiter.links > 0
    )
    when run.state = 'waiting' and waiter.children > 0 then (
      select 'resumed'
      from workhorse.job_wait as wait
      where wait.job_id = waiter.job_id
        and wait.fence = run.fence
        and wait.ended_at is null
        and (select true from workhorse.job_run where job_run.job_id = wait.child_id)
      having count(*) = waiter.children
    )
  end as kind
  from waiter
  cross join lateral (select * from workhorse.job_run where job_run.job_id = waiter.job_id limit 1) as run
  offset 0
),
rerun as not materialized (
  select job_id from workhorse.bulk_action_job where action_id in (:id, :notes_id)
),
failing_again (job_id) as (
  select listed.job_id
  from workhorse.bulk_action_job as listed
  where listed.action_id in (:linked_id, :notes_id)
    and :reruns
    and (select job_id from workhorse.job_waiter order by job_id limit 1) is not null
    and (
      select true
      from workhorse.job_link as link
      cross join lateral workhorse.link_target(link.job_id) as target
      where link.waiter_id = listed.job_id
        and link.ended is not null
        and coalesce(target.state, link.ended) in ('failed', 'removed')
        and workhorse.link_verdict(link.kind, 'failed') is not null
        and (select true from rerun as other where other.job_id = target.id limit 1) is null
      limit 1
    )
  union
  select link.waiter_id
  from failing_again
  cross join lateral workhorse.links_to(failing_again.job_id) as link
  where workhorse.link_verdict(link.kind, 'failed') is not null
    and (select true from rerun where rerun.job_id = link.waiter_id limit 1)
),
undoing as materialized (
  select array(select type from workhorse.failure_handler where on_cancel order by type) as types
),
consequence as (
  select job_id, state as kind from ending where not selected
  union all
  select cancelled.job_id, 'failure-handled'
  from (
    select job_id from workhorse.bulk_action_job where action_id = :id and :kind = 'cancel'
    union all
    select job_id from ending where state = 'cancelled' and not selected and :kind <> 'erase'
  ) as cancelled
  where (select cardinality(types) > 0 from undoing)
    and (select run.type = any (types) from workhorse.job_run as run, undoing where run.job_id = cancelled.job_id)
    and (select true from workhorse.checkpoint where job_id = cancelled.job_id and failure_of is null limit 1)
  union all
  select job_id, kind from freed where kind is not null
  union all
  select job_id, 'failed-again' from failing_again
  union all
  select job_id, 'retried'
  from workhorse.bulk_action_job as noted
  where noted.action_id = :notes_id
    and not :removes
    and (select true from workhorse.bulk_action_job where action_id = :id and job_id = noted.job_id limit 1) is null
)
select
  effect.kind, count(*) as jobs, (array_agg(distinct job.type))[1 : :max_types] as types,
  cast(min(cast(consequence.job_id as text) collate "C") as uuid) as job_id
from consequence
cross join lateral (select job.type from workhorse.job where job.id = consequence.job_id limit 1) as job
cross join lateral (
  select consequence.kind
  union all
  select 'failure-handled'
  where consequence.kind in ('failed', 'failed-again')
    and (select true from workhorse.failure_handler where type = job.type)
) as effect (kind)
group by effect.kind
order by effect.kind collate "C"
