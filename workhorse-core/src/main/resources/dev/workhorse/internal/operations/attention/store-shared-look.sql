-- Stores a look, unless a newer one is stored. The commit does not wait for a standby.
-- Locks: the look's row.
-- Index: shared_look_pk.
update workhorse.shared_look
set taken_at = :begun_at,
    content = :content
where name = :name and role = cast(current_user as text)
  and (taken_at is null or taken_at <= :begun_at or taken_at > workhorse.clock())
returning set_config('synchronous_commit', 'off', true)
