-- Looks at a bounded number of signals after a cursor, removes those whose job is gone, and returns the next cursor:
-- none at the end. Skips locked rows. Indexes: event_job_idx, job_pk.
with seen as materialized (
  select event.job_id
  from workhorse.event
  where event.job_id > :after
  order by event.job_id
  limit :most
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
        and (select true from workhorse.job where job.id = addressee.job_id) is null
      for update skip locked
    ) as orphan
  ))
)
select job_id from seen order by job_id offset :most - 1
