-- Stores succeeded jobs whose payloads have a number of words of 32 characters. If they are children, the first of
-- each hundred is the parent of the others.
with given as (
  select cast(? as integer) as jobs, cast(? as boolean) as children, cast(? as integer) as words
),
job as (
  insert into workhorse.job (id, queue, type, payload, priority, options, created_at, parent_id, child_name)
  select
    cast(lpad(to_hex(i), 32, '0') as uuid), 'default', 'order.sync',
    jsonb_build_object(
      'order', 'A' || i || 'Z',
      'text', (select string_agg(md5(cast(i + word % 20 as text)), ' ') from generate_series(1, words) as word)
    ),
    0, '{}', now(), child.*
  from given
  cross join generate_series(1, jobs) as i
  left join lateral (
    select cast(lpad(to_hex(i - (i - 1) % 100), 32, '0') as uuid), 'part-' || i
  ) as child on children and i % 100 <> 1
  returning id
)
insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
select id, 'succeeded', 1, now() from job
