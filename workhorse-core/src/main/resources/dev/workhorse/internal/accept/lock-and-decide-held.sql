-- Waits for the rows that decide-held.sql may change, and then runs that statement, in one round trip. The second
-- statement has a snapshot of its own, which shows the rows as they were locked.
-- Locks: the holders, then their runs, each in the order of the key hashes, and waits up to :max_wait for each.
-- Indexes: job_key_hash_uq, job_run_pk.
with moment as materialized (
  select
    workhorse.clock() as at,
    \ir limit-wait.part.sql
),
request as (
  select *
  from unnest(cast(:key_hash as bytea[]), cast(:key_mode as text[]), cast(:follow_up as boolean[]))
    with ordinality as given (key_hash, key_mode, follow_up, ord)
),
\ir decide-held/held.part.sql,
locked as materialized (
  select affected.*, (select true from workhorse.job where job.ctid = affected.row_id for no key update) as stored
  from (select * from held where held.answer is null order by held.key_hash) as affected
)
select count(*)
from (select * from locked where locked.replaceable order by locked.key_hash) as replaceable
cross join lateral (
  select
  \ir decide-held/affected-run.part.sql
  for no key update
) as job_run;
\ir decide-held/decide.part.sql
