-- Returns those of the given jobs that the retention of an old node must keep. That node removes all others next, so
-- their relatives inherit from them here.
-- The caller has locked the jobs. Locks no existing row. Indexes: those of kept_for_waiters and pass_on_origins.
-- A function because nodes of schema versions 2 and 3 call it.
create function workhorse.needed_by_waiters(jobs uuid[]) returns setof uuid
language plpgsql volatile strict
as $$
declare
  kept uuid[] := array(select workhorse.kept_for_waiters(jobs));
begin
  perform workhorse.pass_on_origins(array(select unnest(jobs) except select unnest(kept)));
  return query select unnest(kept);
end
$$;
