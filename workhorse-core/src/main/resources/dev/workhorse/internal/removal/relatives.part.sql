-- A subquery for the ids of the jobs and events that may contain data of the job or event given.id, so that erasing its
-- personal data must erase theirs too. It returns only directly related ones, such as children but not grandchildren.
-- An id may be null, or belong to a job that is no longer stored.
select job.id from workhorse.job where job.parent_id = given.id
union all
select job_link.job_id from workhorse.job_link where job_link.waiter_id = given.id and job_link.own
union all
-- A redrive and a failure handler's job have the payload of their dead letter, so these relations count in both
-- directions.
select cast(details ->> 'as' as uuid) from workhorse.job_event where job_id = given.id and kind = 'redriven'
union all
select job_failure.failure_job_id from workhorse.job_failure where job_failure.job_id = given.id
union all
select unnest(array[job.redrive_of, cast(job.options ->> 'failureOf' as uuid)])
from workhorse.job
where job.id = given.id
union all
select event.id from workhorse.event where event.emitted_by = given.id
union all
\ir jobs-of-event.part.sql
union all
select job_origin.heir_id from workhorse.job_origin where job_origin.origin_id = given.id
