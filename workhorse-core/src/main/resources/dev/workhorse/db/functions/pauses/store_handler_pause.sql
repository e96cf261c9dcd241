-- Stores a handler's pause of a type or key, as store_part_pause does. Returns 'busy' instead of waiting for an open
-- transaction that changes the same pause, because the handler would keep its slot meanwhile.
-- Locks and indexes: those of store_part_pause.
-- This is a stored function because it limits the wait for this call alone.
create function workhorse.store_handler_pause(
  of_queue text, of_type text, of_key text, ends_at timestamptz, actor text, why text
) returns text
language plpgsql volatile
set lock_timeout = '250ms'
as $$
begin
  return workhorse.store_part_pause(of_queue, of_type, of_key, ends_at, 'handler', actor, why);
exception when lock_not_available then
  return 'busy';
end
$$;
