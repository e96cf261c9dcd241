-- Hashes a tag or a key of a job, for the column job_origin.marks. These hashes let an erasure of personal data by tag
-- or key find the job's related jobs after the job itself is gone. origin is the job's id. It salts the hash, so that a
-- reader of the table cannot tell which rows are about the same person.
-- The Java class TagHashes computes the same hash.
-- Locks nothing. No index.
-- This is a stored function because all statements must compute the same hash.
create function workhorse.origin_mark(origin uuid, kind text, value text) returns bigint
language sql stable
as $$
  select cast(cast(
    'x' || left(encode(sha256(convert_to(cast(origin as text) || ' ' || kind || ' ' || value, 'UTF8')), 'hex'), 16)
    as bit(64)
  ) as bigint)
$$;
