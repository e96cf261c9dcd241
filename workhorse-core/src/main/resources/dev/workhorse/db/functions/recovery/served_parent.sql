-- Returns the parent that a job works for, or null, given the job's parent_id and redrive_of. A redrive has no parent
-- of its own, and works for the parent of the original dead letter.
-- Locks nothing. Index: job_pk.
-- A function because it loops over a chain of redrives.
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
