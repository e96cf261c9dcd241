-- Replaces the only job in the store with the copies of list-copies.sql. Building the secondary indexes afterwards is
-- quicker than keeping them up to date.
do $$
declare
  tables regclass[] := '{workhorse.job, workhorse.job_run, workhorse.job_outcome, workhorse.job_event}';
  target regclass;
  secondary record;
  definitions text[] := '{}';
  definition text;
begin
  set local jit = off;
  set local maintenance_work_mem = '300MB';
  analyze copy;
  for secondary in
    select cast(indexrelid as regclass) as name, pg_get_indexdef(indexrelid) as definition
    from pg_index
    where indrelid = any (tables) and not indisprimary
    order by indexrelid
  loop
    definitions := definitions || secondary.definition;
    execute format('drop index %s', secondary.name);
  end loop;
  foreach target in array tables loop
    call pg_temp.copy_model_rows(target);
  end loop;
  foreach definition in array definitions loop
    execute definition;
  end loop;
end
$$
