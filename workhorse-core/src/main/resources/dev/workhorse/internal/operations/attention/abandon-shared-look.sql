-- Lets the other nodes take over a failed look at once. The commit does not wait for a standby.
-- Locks: the look's row.
-- Index: shared_look_pk.
delete from workhorse.shared_look
where name = :name and role = cast(current_user as text) and begun_at = :begun_at
returning set_config('synchronous_commit', 'off', true)
