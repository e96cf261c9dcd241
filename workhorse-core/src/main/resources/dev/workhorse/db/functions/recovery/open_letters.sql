-- Returns the latest max_letters open dead letters: those that were not dismissed, redriven or replaced by a newer job.
-- A null filter parameter is ignored. error_filter is compared only with the exception class (error_may_match), which
-- can let other errors through, so the caller must still make the exact check (error_matches).
-- Background maintenance flags redriven and replaced dead letters, so that scans do not read them. This scan skips
-- those that are not flagged yet, and gives up after 10 * max_letters of them. If either limit was reached, a last row
-- of nulls tells the caller that there may be more.
-- Locks nothing. Indexes: those of next_letters.
-- This is a stored function because it loops, and counts, groups and issues must cover the same dead letters.
create function workhorse.open_letters(
  failed_from timestamptz, failed_until timestamptz, error_filter text, max_letters integer
)
returns table (
  id uuid, queue text, type text, parent_id uuid, finished_at timestamptz, attempt smallint, error_type text,
  row_id tid
)
language plpgsql stable
as $$
declare
  before_at timestamptz := coalesce(failed_until, 'infinity');
  before_id uuid := '00000000-0000-0000-0000-000000000000';
  is_closed boolean;
  opened integer := 0;
  closed integer := 0;
begin
  loop
    for id, queue, type, parent_id, finished_at, attempt, error_type, row_id, is_closed in
      select * from workhorse.next_letters(before_at, before_id, coalesce(failed_from, '-infinity'), error_filter)
    loop
      if is_closed then
        closed := closed + 1;
      else
        opened := opened + 1;
      end if;
      if opened > max_letters or closed > 10 * max_letters then
        return query select
          cast(null as uuid), cast(null as text), cast(null as text), cast(null as uuid), cast(null as timestamptz),
          cast(null as smallint), cast(null as text), cast(null as tid);
        return;
      elsif not is_closed then
        return next;
      end if;
    end loop;
    exit when not found;
    before_at := finished_at;
    before_id := id;
  end loop;
end
$$;
