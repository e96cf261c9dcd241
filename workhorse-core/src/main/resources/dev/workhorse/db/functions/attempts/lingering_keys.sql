-- Lists the concurrency key, or null, of each lingering handler of a queue.
create function workhorse.lingering_keys(of_queue text) returns text[]
language plpgsql stable
as $$
begin
  return array(
    select handler.concurrency_key from workhorse.live_lingering_handler as handler where handler.queue = of_queue
  );
end
$$;
