--liquibase formatted sql

--changeset workhorse:10-waiter-due-order-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_waiter_due_order_idx;
create index concurrently job_waiter_due_order_idx on ${schema}.job_waiter (order_key, job_id)
  where order_key is not null and (blocked or watched_id is null);
