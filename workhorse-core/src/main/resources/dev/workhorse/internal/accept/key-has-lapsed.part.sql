-- A condition: a job (the "owner") still has the key of an enqueue request, but no longer holds it. The request gets a
-- new job that takes the key over, and neither changes the owner's run nor waits for it.
-- An idempotency or throttle key lapses when it expires. Other keys lapse only once the owner has ended: when they
-- expire, or at once for a time slot, latest or followUp. An erased owner keeps its key, to drop redeliveries.
-- Expects request (key_mode, follow_up) and owner (key_mode, key_expires_at, erased, live, at). live says whether the
-- owner has a run, and at is the current time.
case
  when owner.live and owner.key_mode not in ('idempotency', 'throttle') then false
  when owner.key_expires_at <= owner.at then true
  when owner.erased then false
  else request.key_mode in ('throttle-slot', 'debounce-slot')
    or (request.follow_up and request.key_mode = owner.key_mode)
end
