-- Returns the first waiter of a concurrency key that was accepted before the given one and may be just as ready for its
-- release: it is due for a check, it is blocked, or the job that it watches has ended. Returns null if there is none.
-- Locks nothing. Indexes: job_waiter_order_idx, job_run_pk.
-- A function because it names one step of check_waiters, whose lock and planner settings it relies on.
create function workhorse.earlier_waiter(of_waiter uuid, of_order_key bigint) returns uuid
language plpgsql stable strict
as $$
begin
  return (
    select earlier.job_id
    from workhorse.job_waiter as earlier
    where earlier.order_key = of_order_key
      and earlier.job_id < of_waiter
      and (earlier.blocked or (select true from workhorse.job_run where job_id = earlier.watched_id) is null)
      and (select after_id = job_id from workhorse.job_run where job_id = earlier.job_id)
    order by earlier.job_id
    limit 1
  );
end
$$;
