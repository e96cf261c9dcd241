-- Selects the jobs of a claim from a queue with limits per key, and returns their ctids. With a search, only the keys
-- that search_keys finds take turns, and it passes on that report. If lock_next_keys gave up after many keys at their
-- limit, it also tries freed_keys, whose jobs have just ended on this node. early means that other keys may still have
-- a job to start. The other results are those of lock_next_keys.
-- Locks the keys, then the runs, and never waits. Indexes: those of the functions that it calls.
-- A function because the jobs must be counted in a snapshot taken after their keys are locked.
create function workhorse.lock_jobs_in_turns(
  claim workhorse.key_claim, start workhorse.turn, max_skipped integer, freed_keys text[], held_back uuid[],
  search jsonb, out row_ids tid[], out stop workhorse.turn, out early boolean, out busy boolean,
  out rate_free_at timestamptz, out report jsonb
)
language plpgsql volatile
as $$
declare
  only_keys text[];
  known_ranks integer[];
  walk record;
  keys text[];
  ranks integer[];
  freed text;
begin
  if search is not null then
    select * into only_keys, known_ranks, report from workhorse.search_keys(claim, freed_keys, search);
  end if;
  walk := workhorse.lock_next_keys(claim, start, max_skipped, only_keys, known_ranks);
  keys := walk.keys;
  ranks := walk.ranks;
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
    else workhorse.lock_jobs_by_priority(claim, keys, ranks, held_back, known_ranks)
  end;
  early := walk.gave_up or (cardinality(walk.keys) >= claim.max_jobs and cardinality(row_ids) < claim.max_jobs);
end
$$;
