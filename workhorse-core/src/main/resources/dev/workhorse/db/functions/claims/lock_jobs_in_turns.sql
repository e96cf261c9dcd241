-- Selects the jobs of a claim from a queue with limits per key, and returns their ctids. If lock_next_keys gave up
-- after many keys at their limit, it also tries freed_keys, whose jobs have just ended on this node. early means that
-- other keys may still have a job to start. The other results are those of lock_next_keys.
-- Locks the keys, then the runs, and never waits. Indexes: those of the functions that it calls.
-- A function because the jobs must be counted in a snapshot taken after their keys are locked.
create function workhorse.lock_jobs_in_turns(
  claim workhorse.key_claim, start workhorse.turn, max_skipped integer, freed_keys text[], held_back uuid[],
  out row_ids tid[], out stop workhorse.turn, out early boolean, out busy boolean, out rate_free_at timestamptz
)
language plpgsql volatile
as $$
declare
  walk record := workhorse.lock_next_keys(claim, start, max_skipped);
  keys text[] := walk.keys;
  ranks integer[] := walk.ranks;
  freed text;
begin
  stop := walk.stop;
  busy := walk.busy;
  rate_free_at := walk.rate_free_at;
  if walk.gave_up then
    foreach freed in array freed_keys loop
      if workhorse.try_lock_key(claim.queue, freed) then
        keys := keys || freed;
        ranks := ranks || stop.rank;
      else
        busy := true;
      end if;
    end loop;
  end if;
  row_ids := case
    when cardinality(keys) = 0 then '{}'
    when claim.ordered then workhorse.lock_jobs_in_order(claim, keys, held_back)
    else workhorse.lock_jobs_by_priority(claim, keys, ranks, held_back)
  end;
  early := walk.gave_up or (cardinality(walk.keys) >= claim.max_jobs and cardinality(row_ids) < claim.max_jobs);
end
$$;
