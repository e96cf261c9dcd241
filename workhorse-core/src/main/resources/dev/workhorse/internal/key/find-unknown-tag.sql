-- Looks for a key that was hashed with a secret which this schema never had. It samples the keys of jobs and of events
-- with the lowest hashes, so its cost does not grow with the store. Keys of earlier releases have no tag and pass.
-- Locks: none.
-- Indexes: job_key_hash_uq, event_key_hash_uq, key_secret_pk.
select sample.secret_tag
from (
  (
    select secret_tag, key_expires_at as held_until
    from workhorse.job
    where key_hash is not null
    order by key_hash
    limit 200
  )
  union all
  (
    select secret_tag, null
    from workhorse.event
    where key_hash is not null
    order by key_hash
    limit 200
  )
) as sample
cross join workhorse.key_secret
where key_secret.id = 1
  and sample.secret_tag <> all (key_secret.known_tags)
  -- a secret is not yet among the known ones while only transactions have used it
  and sample.secret_tag <> :tag
  and coalesce(sample.held_until > workhorse.clock(), true)
limit 1
