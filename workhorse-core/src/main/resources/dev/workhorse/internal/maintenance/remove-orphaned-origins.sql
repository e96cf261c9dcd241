-- Cleans up job_origin, the table that links a removed job to a related job or event that is still stored (heir_id), so
-- that a request to erase the removed job's data can reach it. Checks the next :max_rows distinct heir_id values after
-- the cursor. If that job or event no longer exists, the function pass_on_origins copies its links to the related jobs
-- and events that remain, and the old rows are deleted.
-- Returns the next cursor, or no row at the end of the table.
-- Locks: the deleted rows; skips locked ones.
-- Indexes: job_origin_heir_idx, job_pk, event_pk.
with seen as materialized (
  select distinct heir_id from workhorse.job_origin where heir_id > :after order by heir_id limit :max_rows
),
removed as (
  delete from workhorse.job_origin
  where job_origin.ctid = any (array(
    select orphan.ctid
    from unnest((
      select workhorse.pass_on_origins(array_agg(seen.heir_id))
      from seen
      where (select true from workhorse.job where job.id = seen.heir_id) is null
        and (select true from workhorse.event where event.id = seen.heir_id) is null
    )) as gone (id)
    cross join lateral (select ctid from workhorse.job_origin where heir_id = gone.id for update skip locked) as orphan
  ))
)
select heir_id as job_id from seen order by heir_id offset :max_rows - 1
