-- Notes that this node begins a look. Returns no row if another has begun one in the last :patience_ms.
-- The commit does not wait for a standby, whose loss must not hide the issues.
-- Locks: the look's row.
-- Index: shared_look_pk.
insert into workhorse.shared_look as look (begun_at, name, role)
select workhorse.clock(), :name, current_user
where set_config('synchronous_commit', 'off', true) is not null
on conflict (name, role) do update
set begun_at = excluded.begun_at
where look.begun_at <= excluded.begun_at - make_interval(secs => :patience_ms / 1000.0)
  or look.begun_at > workhorse.clock()
returning begun_at
