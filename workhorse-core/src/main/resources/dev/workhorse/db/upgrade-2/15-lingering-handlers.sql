--liquibase formatted sql

--changeset workhorse:2-job-key-exclusive
alter table ${schema}.job add column key_exclusive boolean;
comment on column ${schema}.job.key_exclusive is 'Whether the last request was latest or followUp, so that the job never runs concurrently with another handler of its key.';

--changeset workhorse:2-worker-reports-returns
alter table ${schema}.worker add column reports_returns boolean not null default false;
comment on column ${schema}.worker.reports_returns is 'Whether the node deletes its rows of lingering_handler. Nodes of schema version 1 do not, so theirs do not count.';

--changeset workhorse:2-lingering-handler
create table ${schema}.lingering_handler (
  job_id uuid not null,
  fence bigint not null,
  worker uuid not null,
  queue text not null,
  type text not null,
  concurrency_key text,
  key_hash bytea,
  schedule text,
  cause text not null,
  since timestamptz not null,
  constraint lingering_handler_pk primary key (job_id, fence)
);
comment on table ${schema}.lingering_handler is 'Handlers that have not returned although their attempt is over. They count for limits while their node is live.';
comment on column ${schema}.lingering_handler.key_hash is 'The key that the job held, or has passed to the job behind it.';
comment on column ${schema}.lingering_handler.schedule is 'The recurring job that the job is an occurrence of.';
comment on column ${schema}.lingering_handler.cause is 'Why the attempt is over: superseded, timed-out, stopped or lease-lost.';
select ${schema}.copy_grants('lingering_handler');

-- After an outage every node looks dead for a moment, so a handler counts until the recovery of leases removes it.
--changeset workhorse:2-live-lingering-handler
create view ${schema}.live_lingering_handler as
select lingering_handler.*
from ${schema}.lingering_handler
where (select worker.reports_returns from ${schema}.worker where worker.id = lingering_handler.worker);
select ${schema}.copy_grants('live_lingering_handler');

-- Builds the row of lingering_handler for a running job. The statement that ends the attempt inserts it.
--changeset workhorse:2-as-lingering splitStatements:false
create function ${schema}.as_lingering(of_job uuid, cause text, since timestamptz)
returns setof ${schema}.lingering_handler
language sql stable
as $$
select
  job_run.job_id, job_run.fence, job_run.worker, job_run.queue, job_run.type, job_run.concurrency_key,
  (select job.key_hash from ${schema}.job where job.id = coalesce(job_run.next_id, of_job)),
  (select job.occurrence ->> 'name' from ${schema}.job where job.id = of_job),
  cause, since
from ${schema}.job_run
where job_run.job_id = of_job
  and job_run.worker is not null
limit 1
$$;

-- Lists the concurrency key, or null, of each lingering handler of a queue.
--changeset workhorse:2-lingering-keys splitStatements:false
create function ${schema}.lingering_keys(of_queue text) returns text[]
language plpgsql stable
as $$
begin
  return array(
    select handler.concurrency_key from ${schema}.live_lingering_handler as handler where handler.queue = of_queue
  );
end
$$;

-- Lists the jobs that must not start before a lingering handler of their key or their schedule has returned.
--changeset workhorse:2-held-back-jobs splitStatements:false
create function ${schema}.held_back_jobs() returns uuid[]
language plpgsql stable
as $$
begin
  return array(
    select held.id
    from ${schema}.live_lingering_handler as handler
    cross join lateral (
      select job.id from ${schema}.job where job.key_hash = handler.key_hash and job.key_exclusive
      union all
      select unnest(array[handler.job_id, recurring_job.last_job_id])
      from ${schema}.recurring_job
      where recurring_job.name = handler.schedule and not recurring_job.overlap
      union all
      select handler.job_id
      where handler.schedule is not null
        and (select true from ${schema}.recurring_job where recurring_job.name = handler.schedule) is null
      offset 0
    ) as held
    where held.id is not null
  );
end
$$;
