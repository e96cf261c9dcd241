-- Locks the next keys, then their jobs. If it gives up behind many full keys, it also tries the keys whose jobs have
-- just ended on the claiming node. Early means that keys are left which may have a job to start.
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
