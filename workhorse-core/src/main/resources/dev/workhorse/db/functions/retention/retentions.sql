-- Returns one row with the store's retentions, each the longest that is declared. A time that no node has set is the
-- default, or null without with_defaults. open_letters_expire says that a node has set the time of failed jobs.
-- Locks nothing. Indexes: declaration_pk.
-- This is a stored function so that a statement which seldom needs the times does not plan or start this query.
create function workhorse.retentions(with_defaults boolean)
returns table (succeeded interval, failed interval, cancelled interval, events interval, open_letters_expire boolean)
language plpgsql stable rows 1
set jit = off
as $$
begin
  return query
  select
    max(kept.time) filter (where fallback.subject = 'succeeded'),
    max(kept.time) filter (where fallback.subject = 'failed'),
    max(kept.time) filter (where fallback.subject = 'cancelled'),
    max(kept.time) filter (where fallback.subject = 'events'),
    count(kept.time) filter (where fallback.subject = 'open-letters') > 0
  from
    \ir ../../../internal/maintenance/default-retentions.part.sql
  left join (
    select value ->> 'of' as subject, make_interval(secs => cast(value ->> 'ms' as bigint) / 1000.0) as time
    from workhorse.declaration
    where kind = 'retention'
  ) as declared on declared.subject = fallback.subject
  cross join lateral (select coalesce(declared.time, case when with_defaults then fallback.time end) as time) as kept;
end
$$;
