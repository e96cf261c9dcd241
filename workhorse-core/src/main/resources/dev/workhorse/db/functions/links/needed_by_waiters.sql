-- Returns those of some jobs that have a waiter which is live or a dead letter. It is volatile, so once the jobs are
-- locked it sees every link to them.
create function workhorse.needed_by_waiters(jobs uuid[]) returns setof uuid
language plpgsql volatile strict
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
begin
  return query
  select given.id
  from unnest(jobs) as given (id)
  where (select job_id from workhorse.job_waiter order by job_id limit 1) is not null
    and (
      select true
      from unnest(case
        when (select redrive_of is not null or key_mode ~ 'dedupe|debounce' from workhorse.job where id = given.id)
        then workhorse.stands_for(given.id)
        else array[given.id]
      end) as linked (id)
      cross join lateral (select waiter_id from workhorse.job_link where job_id = linked.id offset 0) as link
      where (select true from workhorse.job_run where job_id = link.waiter_id)
        or (select state = 'failed' from workhorse.job_outcome where job_id = link.waiter_id)
      limit 1
    );
end
$$;
