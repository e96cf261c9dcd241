-- Groups jobs by what a move to :queue would do with them, which is the label of a MoveOutcome. Types are listed only
-- for the jobs that would stay.
-- Locks: none. A caller that goes on to move the jobs has locked them and their job_run rows.
-- Indexes: job_pk and those of move_obstacle.
with checked as materialized (
  select given.id, workhorse.move_obstacle(given.id, :queue) as obstacle
  from unnest(cast(:ids as uuid[])) as given (id)
)
select
  coalesce(checked.obstacle, 'moved') as outcome, array_agg(checked.id order by checked.id) as job_ids,
  array_remove(array_agg(distinct job.type), null) as types
from checked
left join lateral (
  select job.type from workhorse.job where job.id = checked.id and checked.obstacle is not null limit 1
) as job on true
group by checked.obstacle
