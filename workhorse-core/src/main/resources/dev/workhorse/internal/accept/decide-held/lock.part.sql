-- Waits for and locks the jobs that own the keys of the given enqueue requests. This is the body of lock-holders.sql,
-- whose header describes the locks. It is a separate file so that lock-and-decide-held.sql can include it too.
with moment as materialized (
  select
    workhorse.clock() as at,
    \ir ../limit-wait.part.sql
),
request as (
  select *
  from unnest(cast(:key_hash as bytea[]), cast(:key_mode as text[]), cast(:follow_up as boolean[]))
    with ordinality as given (key_hash, key_mode, follow_up, ord)
),
\ir held.part.sql,
locked as materialized (
  select affected.*, (select true from workhorse.job where job.ctid = affected.row_id for no key update) as stored
  from (select * from held where held.answer is null order by held.key_hash) as affected
)
select count(*)
from (select * from locked where locked.replaceable order by locked.key_hash) as replaceable
cross join lateral (
  select
  \ir affected-run.part.sql
  for no key update
) as job_run
