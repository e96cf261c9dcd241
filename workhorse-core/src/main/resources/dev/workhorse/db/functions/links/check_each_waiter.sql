-- Checks the prerequisites of the given dependents in order, and returns a verdict for each: whether it keeps waiting,
-- is released to run, fails or is cancelled (see check_waiter). A dependent is a job that waits for other jobs, or the
-- callback of a group, and has a row in job_waiter. Every release of a dependent goes through this function,
-- except that of a plain link of a chain in record-prerequisite-successes.sql.
-- The function reads at most max_links rows of job_link in total. The remaining dependents get the verdict "reading",
-- which means that they must be checked again.
-- The caller has the advisory lock for dependency checks, and has locked the job_waiter rows. Indexes: job_pk,
-- job_run_pk.
-- This is a stored function because check_waiters and check_watchers share it. It relies on their planner settings.
create function workhorse.check_each_waiter(waiters workhorse.job_waiter[], moment timestamptz, max_links integer)
returns table (id uuid, queue text, type text, verdict text, wake_queue text)
language plpgsql
as $$
declare
  waiter workhorse.job_waiter;
  deadline timestamptz;
  links integer;
begin
  foreach waiter in array waiters loop
    id := waiter.job_id;
    verdict := 'finished';
    wake_queue := null;
    links := 0;
    select job.queue, job.type, cast(job.options ->> 'deadline' as timestamptz) into queue, type, deadline
    from workhorse.job
    where job.id = waiter.job_id;
    if max_links = 0 then
      verdict := 'reading';
    elsif not found then
      links := workhorse.remove_waiter(waiter.job_id, moment, max_links);
    elsif (select after_id = job_id from workhorse.job_run where job_id = waiter.job_id) then
      select * into links, verdict, wake_queue from workhorse.check_waiter(waiter, deadline, moment, max_links);
    else
      update workhorse.job_waiter set watched_id = null, check_at = null, order_key = null where job_id = waiter.job_id;
    end if;
    return next;
    max_links := max_links - links;
  end loop;
end
$$;
