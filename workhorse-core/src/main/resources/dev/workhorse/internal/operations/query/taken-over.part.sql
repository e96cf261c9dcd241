-- The ids of the jobs in letter (id, parent_id, redrive_of, newer_id) that have a successor. A job that was not taken
-- over itself, and is not a redrive, has the successor of its parent. So that slow function is called once for such
-- siblings, and not at all if they have no parent. The "offset 0" keeps the planner from calling it before grouping.
select unnest(alike.ids)
from (
  select
    case
      when coalesce(letter.newer_id, letter.redrive_of) is not null then letter.id
      -- Most histories have only failed attempts, which one pass over the index shows.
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
