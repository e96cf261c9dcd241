-- Returns the parent that a job works for. A redrive has none of its own, but works for that of its dead letter.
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
