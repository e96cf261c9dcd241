-- Scans up to :max_rows signals after a cursor, and deletes those that were left behind because they arrived while
-- their job was being deleted, or its data was being erased. Returns the next cursor, or no row at the end of the
-- table.
-- Locks: the deleted signals; skips locked ones.
-- Indexes: event_job_idx, job_pk.
with seen as materialized (
  select event.job_id
  from workhorse.event
  where event.job_id > :after
  order by event.job_id
  limit :max_rows
),
removed as (
  delete from workhorse.event
  where event.ctid = any (array(
    select orphan.ctid
    from (select distinct seen.job_id from seen) as addressee
    cross join lateral (
      select event.ctid
      from workhorse.event
      where event.job_id = addressee.job_id
        and (
          select job.options -> 'erased' is null or event.name = 'workhorse.signal/erased'
          from workhorse.job
          where job.id = addressee.job_id
        ) is not true
      for update skip locked
    ) as orphan
  ))
)
select job_id from seen order by job_id offset :max_rows - 1
