-- The columns and indexes that claims use.
create domain ${schema}.run_state as text
  constraint run_state_ck check (value in ('scheduled', 'ready', 'running', 'waiting'));

drop index
  ${schema}.job_run_ready_idx, ${schema}.job_run_scheduled_idx, ${schema}.job_run_running_idx, ${schema}.job_run_group_idx;
alter table ${schema}.job_run
  drop constraint job_run_state_ck,
  drop constraint job_run_lease_ck,
  alter column state type ${schema}.run_state,
  add column ahead boolean not null default false,
  add column crashes smallint not null default 0,
  add column after_id uuid,
  add column next_id uuid,
  add column holds_key boolean not null default false;
create index job_run_ready_idx on ${schema}.job_run
  (queue, (concurrency_key is null), (-priority), run_at, job_id) where state = 'ready';
create index job_run_turn_idx on ${schema}.job_run
  (queue, (-priority), (case state when 'ready' then concurrency_key end), run_at, job_id)
  where case state when 'ready' then concurrency_key end is not null;
create index job_run_scheduled_idx on ${schema}.job_run (run_at)
  where state in ('scheduled', 'waiting') and after_id is null;
create unique index job_run_after_uq on ${schema}.job_run (after_id) where after_id is not null;
create index job_run_running_idx on ${schema}.job_run (queue, concurrency_key) where state = 'running';
create index job_run_holder_idx on ${schema}.job_run (queue, concurrency_key) where holds_key;
comment on column ${schema}.job_run.after_id is 'The started job of the same key that must end first; null for none. Such a job is waiting, however long it is due.';
comment on column ${schema}.job_run.next_id is 'The job that waits for this one to end; null for none. A job that has one is not retried.';
comment on column ${schema}.job_run.ahead is 'Whether the job was claimed ahead of a free slot and is not known to have begun.';
comment on column ${schema}.job_run.crashes is 'How many nodes have died while they had the job, since it was last suspended.';
comment on column ${schema}.job_run.holds_key is 'Whether the job was started in an ordered queue, so that no other job of its key starts before it ends.';

alter table ${schema}.worker
  add column max_attempts jsonb not null default '{}',
  add column cancelled_retention_ms jsonb not null default '{}';
alter table ${schema}.worker
  alter column max_attempts drop default,
  alter column cancelled_retention_ms drop default;
comment on column ${schema}.worker.max_attempts is 'How many attempts its handlers give their jobs, by type; types that leave it to the default are absent.';
comment on column ${schema}.worker.cancelled_retention_ms is 'How long its handlers keep cancelled jobs, by type; types that leave it to the default are absent.';
