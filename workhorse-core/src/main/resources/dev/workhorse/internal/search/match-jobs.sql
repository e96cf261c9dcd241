-- Narrows jobs down to those that may match a text; the caller decides. Only the caller can hash keys, so every key of
-- the right length is returned. Locks nothing. Index: job_pk.
select job.*
from unnest(cast(:ids as uuid[])) as given (id)
cross join lateral (
  select
    job.id, job.type, job.queue, job.tags, job.concurrency_key, job.key_scope, job.key_hash, job.key_length,
    lower(:text) in (cast(job.id as text), right(cast(job.id as text), 12)) as id_matches,
    lower(:text) = job.event ->> 'id' as event_matches,
    length(:text) >= 12 and starts_with(encode(job.key_hash, 'hex'), :text) as digest_matches,
    case
      when :in_payloads and strpos(lower(cast(job.payload as text)), lower(:json_text)) > 0 then job.payload
    end as payload
  from workhorse.job
  where job.id = given.id
  limit 1
) as job
where job.id_matches
  or job.event_matches
  or job.digest_matches
  or job.payload is not null
  or (job.key_hash is not null and job.key_length = :key_length)
  or strpos(lower(concat(array_to_string(job.tags, ' '), ' ', job.concurrency_key)), lower(:text)) > 0
