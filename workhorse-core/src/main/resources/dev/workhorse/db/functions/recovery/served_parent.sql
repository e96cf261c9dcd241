-- Returns the effective parent of a job, or null if it has none, given the job's parent_id and redrive_of. A redrive (a
-- new job that repeats a dead letter) has no parent_id of its own, so its effective parent is the parent of the
-- original dead letter.
-- Locks nothing. Index: job_pk.
-- This is a stored function because it loops over a chain of redrives.
create function workhorse.served_parent(parent_id uuid, redrive_of uuid) returns uuid
language plpgsql stable
set enable_seqscan = off
as $$
declare
  parent uuid := parent_id;
  letter uuid := redrive_of;
begin
  while letter is not null loop
    select job.parent_id, job.redrive_of into parent, letter from workhorse.job where job.id = letter;
  end loop;
  return parent;
end
$$;
