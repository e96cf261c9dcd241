-- Guards the retry or redrive of dead letters under REPEATABLE READ and SERIALIZABLE. Raises a serialization failure
-- if, since the transaction's snapshot, the parent of a given job has ended or one of its dependents has stopped
-- waiting. The recovery would not see that change, and would handle the parent or dependent wrongly. Otherwise returns
-- true.
-- Locks their job_run rows only for a moment, and skips locked ones. Indexes: job_pk, job_run_pk and those of links_to.
-- This is a stored function because its exception block releases the locks again, which would otherwise keep a running
-- parent from ending.
create function workhorse.check_snapshot(recovered uuid[]) returns boolean
language plpgsql volatile strict
as $$
begin
  if current_setting('transaction_isolation') in ('read committed', 'read uncommitted') then
    return true;
  end if;
  begin
    perform
    from unnest(recovered) as given (id)
    cross join lateral (
      select
      from workhorse.job_run
      where job_run.job_id = (select parent_id from workhorse.job where job.id = given.id)
      for key share skip locked
    ) as parent;
    perform
    from unnest(recovered) as given (id)
    cross join lateral workhorse.links_to(given.id) as link
    cross join lateral (
      select
      from workhorse.job_run
      where job_run.job_id = link.waiter_id and concat(job_run.state) = 'waiting' and link.kind <> 'after'
      for no key update skip locked
    ) as waiter;
    raise sqlstate 'WH001';
  exception when sqlstate 'WH001' then
    return true;
  end;
end
$$;
