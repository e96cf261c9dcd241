-- Reads the per-minute counts of requests and attempts for the last hour. minute_no runs from 0 to 60, which is the
-- current minute. Even without counts, one row is returned, so that the caller learns when the hour began.
-- Later minutes, which exist after the database's clock was set back, are left out.
-- Locks: none.
-- Index: activity_pk.
with hour as materialized (
  select date_trunc('minute', workhorse.clock(), 'UTC') - interval '60 minutes' as began
)
select
  hour.began, cast(extract(epoch from activity.minute - hour.began) / 60 as integer) as minute_no,
  activity.queue, activity.kind, activity.count
from hour
left join workhorse.activity on activity.minute between hour.began and hour.began + interval '60 minutes'
