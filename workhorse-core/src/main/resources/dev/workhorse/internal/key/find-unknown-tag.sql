-- Checks at startup whether any stored key was hashed with a secret that this schema does not know. Each key is stored
-- with a tag that identifies its secret, and the statement returns an unknown tag, if it finds one. It samples only the
-- 200 job keys and 200 event keys with the lowest hashes, so its cost does not grow with the tables. Keys stored by
-- earlier releases have no tag and are ignored.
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
  -- This node's own secret may not be in known_tags yet, if it has only been used inside transactions.
  and sample.secret_tag <> :tag
  and coalesce(sample.held_until > workhorse.clock(), true)
limit 1
