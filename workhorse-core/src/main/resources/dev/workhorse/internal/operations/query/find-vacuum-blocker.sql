-- Finds the session, standby, replication slot or prepared transaction with the oldest snapshot, if that snapshot has
-- kept vacuum from removing dead rows for about five minutes or longer.
-- Any role may read the transaction ids in the system views, but not always the start times. So the statement converts
-- transaction ids to times with the activity table, whose rows are written once a minute.
-- A session in another database counts only if its transaction has written something. While a writing transaction is
-- open, every new snapshot looks as old as its id, so among equal ages the writing transaction is reported.
-- Locks: none.
-- Index: activity_pk.
with holder as (
  select
    case when session.datid is null then 'standby' else 'session' end as kind,
    concat(
      case when session.datid is null then 'standby with WAL sender ' else 'session ' end, session.pid, ' (',
      concat_ws(
        ', ', 'user ' || session.usename, 'application ' || nullif(session.application_name, ''),
        'database ' || session.datname
      ),
      ')'
    ) as description,
    age(held.xid) as age, held.owns, session.xact_start as began
  from pg_stat_activity as session
  cross join lateral (values (session.backend_xid, true), (session.backend_xmin, false)) as held (xid, owns)
  where (held.owns or session.datid is null or session.datname = current_database())
    and session.pid not in (select pid from pg_stat_progress_vacuum)
  union all
  select 'slot', 'replication slot ' || slot.slot_name, age(slot.xmin), false, null
  from pg_replication_slots as slot
  union all
  select 'prepared-transaction', 'prepared transaction ' || open.gid, age(open.transaction), true, open.prepared
  from pg_prepared_xacts as open
),
oldest as materialized (
  select kind, description, age, began
  from holder
  where age is not null
  order by age desc, owns desc, began
  limit 1
)
select
  oldest.kind, oldest.description,
  coalesce(
    oldest.began,
    (select min(minute) + interval '1 minute' from workhorse.activity where age(activity.xmin) <= oldest.age)
  ) as since
from oldest
where oldest.age >=
  \ir blocker-age.part.sql
