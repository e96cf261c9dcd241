-- Lists a page of a job's prerequisites in the order in which they were given, with their results if these are small.
-- Locks: none.
-- Indexes: job_link_pk, job_waiter_pk, job_pk, job_outcome_pk, job_run_pk.
select
  link.place as position, link.job_id, link.kind, link.state, outcome.*,
  (select job.type from workhorse.job where job.id = link.job_id)
from (
  select link.*
  from (
    select place
    from workhorse.job_link
    where waiter_id = :id
      and place > cast(:after as integer)
      -- Up to the position job_waiter.checked, every prerequisite that did not succeed has job_link.ended set.
      and (
        :with_succeeded or ended is not null
        or place > coalesce((select checked from workhorse.job_waiter where job_id = :id), 0)
      )
    order by place
  ) as open
  cross join lateral (select * from workhorse.links_of(:id) where place = open.place offset 0) as link
  where :with_succeeded or link.state <> 'succeeded'
  order by open.place
  limit :max_jobs
) as link
left join lateral (
  select
    \ir linked-outcome.part.sql,
    -- Check the stored size first, because PostgreSQL knows it without reading a large result.
    case when pg_column_size(result) <= :max_bytes then
      case when octet_length(cast(result as text)) <= :max_bytes then cast(result as text) end
    end as result
  from workhorse.job_outcome
  where job_outcome.job_id = link.job_id
  limit 1
) as outcome on true
order by link.place
