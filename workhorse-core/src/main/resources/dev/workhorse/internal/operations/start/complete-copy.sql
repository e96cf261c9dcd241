-- Gives an operator's copy the values of its original that an enqueue request cannot set:
-- - the trace context, instead of the operator's;
-- - with :keep_options, the attempts and retry policy, even if they were only the defaults of another node;
-- - the fingerprint of the request that the copy stands for, so that a repeat of that request is a replay. A request
--   that equals the copy is a replay too, because requests with other fingerprints are compared field by field.
-- :former_owner is the job whose key was released for the copy, if any. :original_key is the hash of the key that
-- the original had before the copy was made.
-- Locks: the copy, which this transaction has just inserted. The caller has locked the original.
-- Indexes: job_pk, job_outcome_pk.
update workhorse.job
set trace_context = original.trace_context,
    options = case
      when :keep_options then job.options || jsonb_strip_nulls(jsonb_build_object(
        'maxAttempts', original.options -> 'maxAttempts', 'retryPolicy', original.options -> 'retryPolicy'
      ))
      else job.options
    end,
    key_fingerprint = coalesce(
      (select former.key_fingerprint from workhorse.job as former where former.id = cast(:former_owner as uuid)),
      -- With a key that was free, an edited copy is other work, unless it corrects the dead letter of that key.
      case
        when job.payload = original.payload or (
          job.key_mode = 'while-unfinished' and job.key_hash = cast(:original_key as bytea)
          and (select state = 'failed' from workhorse.job_outcome where job_id = original.id)
        )
        then original.key_fingerprint
      end,
      job.key_fingerprint
    )
from workhorse.job as original
where job.id = :copy
  and original.id = :original
