-- A subquery for the first :max_scanned events that were emitted before overdue.at and have not been dispatched to
-- their subscribers yet.
-- Expects overdue (at), with one row.
select name, payload, emitted_at, dispatched_to
from workhorse.event
where dispatched_at is null and emitted_at < (select overdue.at from overdue)
order by emitted_at
limit :max_scanned
