--liquibase formatted sql

--changeset workhorse:3-job-waiter-order
alter table ${schema}.job_waiter add column order_key bigint;
comment on column ${schema}.job_waiter.order_key is 'Identifies its queue and concurrency key while it is held.';

--changeset workhorse:3-job-waiter-blocked
alter table ${schema}.job_waiter add column blocked boolean not null default false;
comment on column ${schema}.job_waiter.blocked is 'Whether only a lock or an earlier waiter of its key holds it back.';

--changeset workhorse:3-job-waiter-order-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_waiter_order_idx;
create index concurrently job_waiter_order_idx on ${schema}.job_waiter (order_key, job_id) where order_key is not null;

--changeset workhorse:3-link-notice-locked
alter table ${schema}.link_notice add column locked boolean not null default false;
comment on column ${schema}.link_notice.locked is 'Whether a check found the job locked, so the notice applies once it is free.';

--changeset workhorse:3-link-notice-locked-uq runInTransaction:false
drop index concurrently if exists ${schema}.link_notice_locked_uq;
create unique index concurrently link_notice_locked_uq on ${schema}.link_notice (job_id) where locked;

--changeset workhorse:3-worker-failed-retention
alter table ${schema}.worker add column failed_retention_ms jsonb;
comment on column ${schema}.worker.failed_retention_ms is 'How long its handlers keep failed jobs, by type; types that use the default are left out.';

-- A handler may have gone past a stored wait with the result of a late child, and must get that result again.
--changeset workhorse:3-job-wait-strict
alter table ${schema}.job_wait add column strict boolean not null default false;
comment on column ${schema}.job_wait.strict is 'Whether a child that ended after the timeout is late; false for waits stored before schema version 3.';

--changeset workhorse:3-job-wait-strict-default
alter table ${schema}.job_wait alter column strict set default true;
