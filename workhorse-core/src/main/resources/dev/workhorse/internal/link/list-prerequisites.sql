-- Lists a page of a job's prerequisites in the order in which they were given, with their results if these are small.
-- Locks: none.
-- Indexes: job_link_pk, job_pk, job_outcome_pk, job_run_pk.
select
  link.place as position, link.job_id, link.kind, link.state, outcome.*,
  (select job.type from workhorse.job where job.id = link.job_id)
from (
  select *
  from workhorse.links_of(:id)
  where place > cast(:after as integer)
    and (:with_succeeded or state <> 'succeeded')
  order by place
  limit :max_jobs
) as link
left join lateral (
  select
    \ir linked-outcome.part.sql,
    -- The stored size comes first, because it is known without reading a large result.
    case when pg_column_size(result) <= :max_bytes then
      case when octet_length(cast(result as text)) <= :max_bytes then cast(result as text) end
    end as result
  from workhorse.job_outcome
  where job_outcome.job_id = link.job_id
  limit 1
) as outcome on true
order by link.place
