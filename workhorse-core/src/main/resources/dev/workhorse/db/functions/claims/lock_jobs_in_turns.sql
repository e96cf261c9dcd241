-- Selects and locks the jobs that a claim starts in a queue with limits per concurrency key, and returns the ctids of
-- their job_run rows. It visits the keys round robin ("in turns"), beginning at the cursor start.
-- If the parameter search is not null, the function search_keys first looks for keys that are below their limits, and
-- only those are visited. The result report then has that function's JSON output for the Java caller. The visit gives
-- up after max_skipped keys that could start no job. This function then also tries freed_keys: the keys whose jobs have
-- just ended on this node.
-- The result early is true if the visit stopped before it had tried all keys that may have a job to start. See
-- lock_next_keys for the other results.
-- Locks the keys, then the job_run rows, and never waits. Indexes: those of the functions that it calls.
-- This is a stored function because the jobs must be counted in a snapshot taken after their keys are locked.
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
