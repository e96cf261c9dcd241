-- Selects the jobs of a claim from a queue with limits per key, visiting all keys.
-- Locks and indexes: those of the function that it calls.
-- A function because nodes of schema versions 2 to 4 call it.
create function workhorse.lock_jobs_in_turns(
  claim workhorse.key_claim, start workhorse.turn, max_skipped integer, freed_keys text[], held_back uuid[],
  out row_ids tid[], out stop workhorse.turn, out early boolean, out busy boolean, out rate_free_at timestamptz
)
language plpgsql volatile
as $$
declare
  turn record := workhorse.lock_jobs_in_turns(claim, start, max_skipped, freed_keys, held_back, null);
begin
  row_ids := turn.row_ids;
  stop := turn.stop;
  early := turn.early;
  busy := turn.busy;
  rate_free_at := turn.rate_free_at;
end
$$;
