-- A query for the types, concurrency keys and nodes that have the most rows of a sample: up to :max_shares of each, for
-- each subject. The rows without a key or node come last, with a null name. Each share names its newest job.
-- Expects sample (subject, job_id, queue, type, concurrency_key, node, capped).
select
  subject, dimension, name, jobs, total, named, names, capped, cast(newest[1] as uuid) as job_id, newest[2] as queue
from (
  select
    subject, dimension, name, sum(jobs) as jobs, max(newest) as newest, bool_or(capped) as capped,
    sum(sum(jobs)) over whole as total, sum(sum(jobs) filter (where name is not null)) over whole as named,
    count(name) over whole as names, row_number() over (whole order by name is null, sum(jobs) desc, name) as place
  from (
    select
      subject, type, concurrency_key, node, count(*) as jobs, bool_or(capped) as capped,
      array[max(cast(job_id as text) collate "C"), queue] as newest
    from sample
    group by subject, queue, type, concurrency_key, node
  ) as alike
  cross join lateral (
    values ('type', type collate "C"), ('key', concurrency_key), ('node', node)
  ) as part (dimension, name)
  group by subject, dimension, name
  window whole as (partition by subject, dimension)
) as share
where place <= :max_shares
order by subject, dimension, place
