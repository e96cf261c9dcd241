-- A subquery for the ids of the dead letters whose work another job has taken over: a newer job, or a redrive (a job
-- created to run a dead letter again). Expects the dead letters to check in letter (id, parent_id, redrive_of,
-- newer_id).
-- The function successor returns the job that has taken over, but it is slow. A job that was not taken over directly,
-- and is not a redrive, has the same successor as its parent. So such jobs are grouped by parent, and the function is
-- called once per parent, and not at all for jobs without a parent. "offset 0" keeps the planner from calling it before
-- the grouping.
select unnest(alike.ids)
from (
  select
    case
      when coalesce(letter.newer_id, letter.redrive_of) is not null then letter.id
      -- Most dead letters have only failed attempts in their history, which a single index scan shows for all of them.
      when letter.id not in (
        select job_id
        from workhorse.job_event
        where job_id = any (array(select id from letter)) and kind <> 'attempt-failed'
      ) then letter.parent_id
      when (select true from workhorse.taken_over_by(letter.id) limit 1) then letter.id
      else letter.parent_id
    end as deciding_id,
    array_agg(letter.id) as ids
  from letter
  group by 1
  offset 0
) as alike
where workhorse.successor(alike.deciding_id) is not null
