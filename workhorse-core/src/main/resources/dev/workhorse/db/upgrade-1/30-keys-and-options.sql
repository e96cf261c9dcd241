-- Version 0 hashed keys with SHA-256, or with a pepper, and did not record which. The keys themselves are not stored,
-- so their hashes are hashed again with the generated secret. An empty check value is unbound like null, but keeps out
-- nodes of version 1, which do not know of the second hash and would accept old keys again.
alter table ${schema}.key_secret add column wraps boolean not null default false;
insert into ${schema}.key_secret (wraps, check_value) values (true, '');

alter table ${schema}.job
  add column options jsonb,
  add column redrive_request bytea,
  add column newer_id uuid,
  add column occurrence jsonb;

do $$
declare
  inner_pad bytea := (select generated || decode(repeat('00', 32), 'hex') from ${schema}.key_secret);
  outer_pad bytea := inner_pad;
begin
  -- HMAC-SHA-256 as in RFC 2104, spelled out so that no extension is needed.
  for i in 0..63 loop
    inner_pad := set_byte(inner_pad, i, get_byte(inner_pad, i) # 54);
    outer_pad := set_byte(outer_pad, i, get_byte(outer_pad, i) # 92);
  end loop;

  -- One update for keys and options, so that the table is copied only once.
  update ${schema}.job
  set
    key_hash = sha256(outer_pad || sha256(inner_pad || key_hash)),
    options = jsonb_strip_nulls(jsonb_build_object(
      'maxAttempts', cast(max_attempts as text),
      'retryPolicy', retry_policy,
      'executionTimeout', cast(timeout_ms as text),
      -- Repeats are compared with this text, so it must equal that of Instant.toString().
      'deadline', regexp_replace(
        to_char(deadline at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US'), '([.]000)?000$', ''
      ) || 'Z',
      'given', nullif(explicit_options, '{}')
    ));

  update ${schema}.event
  set key_hash = sha256(outer_pad || sha256(inner_pad || key_hash))
  where key_hash is not null;
end
$$;

-- The request id of a redrive was stored as a key. Its scope does not identify it: applications may use the same name.
update ${schema}.job
set
  redrive_request = key_hash, key_hash = null, key_mode = null, key_scope = null, key_preview = null,
  key_length = null, key_fingerprint = null, key_window_ms = null, key_expires_at = null
where redrive_of is not null;

alter table ${schema}.job
  alter column options set not null,
  drop column max_attempts,
  drop column retry_policy,
  drop column deadline,
  drop column timeout_ms,
  drop column explicit_options;
create unique index job_redrive_request_uq on ${schema}.job (redrive_request) where redrive_request is not null;
create index job_tags_idx on ${schema}.job using gin (tags) where tags is not null;
comment on column ${schema}.job.options is 'How it is run: the options that have no column, defaults resolved, and the names of all that the caller gave.';
comment on column ${schema}.job.redrive_request is 'Hash over the id of the request that made it of a dead letter; null for any other job.';
comment on column ${schema}.job.newer_id is 'The newer job that its dedupe or debounce key has passed to; null for none.';
comment on column ${schema}.job.occurrence is 'The name of the recurring job it was made for and its planned time; null for any other job.';

alter table ${schema}.subscription add column options jsonb;
update ${schema}.subscription
set options = jsonb_build_object('maxAttempts', cast(max_attempts as text), 'retryPolicy', retry_policy);
alter table ${schema}.subscription
  alter column options set not null,
  drop column max_attempts,
  drop column retry_policy;
