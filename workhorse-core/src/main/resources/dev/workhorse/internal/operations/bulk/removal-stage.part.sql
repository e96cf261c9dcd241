-- A query for the sort rank ("stage") of the job given.id in a bulk action that removes jobs. Lower stages go first.
-- Returns no row unless :removes is true.
-- Removing a job wakes its parent. If the job blocks others, because it is running or is first in line for its
-- concurrency key, removing it also lets those others start. The stages keep jobs from starting just before they are
-- removed:
-- 1. jobs that wait for another job to end;
-- 2. jobs that do not block others and have no ancestor that does, parents before children;
-- 3. the remaining parents and descendants, parents before children, and at each depth the blocking jobs last;
-- 4. jobs that block others and have no children.
select case
  when run.after_id is not null then -15
  when not family.has_blocker then family.depth - 14
  when not family.blocks then 2 * family.depth
  when (select true from workhorse.job where job.parent_id = given.id limit 1) then 2 * family.depth + 1
  else 28
end
from workhorse.job_run as run
cross join lateral (
  select
    least(max(line.distance), 13) as depth, bool_or(member.blocks) is true as has_blocker,
    bool_or(member.blocks and line.distance = 0) is true as blocks
  from workhorse.lineage(given.id) as line
  left join lateral (
    select
      own.holds_key or own.worker is not null or (
        own.concurrency_key is not null
        and own.ctid = (select row_id from workhorse.first_in_order(own.queue, own.concurrency_key))
        -- first_in_order ignores running jobs, so also check that no running job occupies the key.
        and (
          select true
          from workhorse.job_run as holder
          where holder.holds_key and holder.queue = own.queue and holder.concurrency_key = own.concurrency_key
            and concat(holder.state) = 'running'
          limit 1
        ) is null
      ) as blocks
    from workhorse.job_run as own
    where own.job_id = line.id
    limit 1
  ) as member on true
) as family
where :removes and run.job_id = given.id
