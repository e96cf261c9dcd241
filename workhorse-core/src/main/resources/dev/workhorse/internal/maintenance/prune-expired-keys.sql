-- Takes the keys from those of the given jobs whose ttl or window is over. A debounced job keeps its key while it
-- lives, so that a late request meets it. A dead letter keeps a key that passes on, so that a later request is known to
-- be newer. Skips locked rows. Indexes: job_pk, job_outcome_pk.
update workhorse.job
set key_hash = null
where job.id = any (array(
  select expired.id
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral (
    select job.id
    from workhorse.job
    where job.id = given.id
      and case when job.key_hash is not null then job.key_expires_at <= (select workhorse.clock()) end
      and (
        job.key_mode in ('idempotency', 'throttle', 'throttle-slot')
        or (select job_outcome.state <> 'failed' from workhorse.job_outcome where job_outcome.job_id = job.id)
      )
    for no key update skip locked
  ) as expired
))
