-- Hashes a tag or key of a job for job_origin. The salt keeps a reader from telling which rows are about one person.
-- Marks.java computes the same hash.
-- Locks nothing. No index.
-- A function because every mark must be made alike.
create function workhorse.origin_mark(origin uuid, kind text, value text) returns bigint
language sql stable
as $$
  select cast(cast(
    'x' || left(encode(sha256(convert_to(cast(origin as text) || ' ' || kind || ' ' || value, 'UTF8')), 'hex'), 16)
    as bit(64)
  ) as bigint)
$$;
