-- Returns the keys under which job_tags_idx stores tags. Do not change its results: that index stores them.
-- A GIN index never removes a key, so it gets hashes of 12 bits, of which there are only 4,096. Each tag has three, and
-- a lookup demands all of them. Among ten million jobs with two tags each, about one lookup in 60 then finds a job of
-- another tag, so the caller must still compare it. Two hashes of 16 bits would write many times as much WAL.
-- Locks nothing.
-- This is a stored function because the index and its lookups must use the same expression.
create function workhorse.tag_hashes(tags text[]) returns integer[]
language plpgsql immutable strict
set search_path = pg_catalog
as $$
declare
  tag text;
  hash bytea;
  hashes integer[] := '{}';
begin
  foreach tag in array tags loop
    hash := sha256(convert_to(tag, 'UTF8'));
    hashes := hashes || array[
      get_byte(hash, 0) % 16 * 256 + get_byte(hash, 1),
      get_byte(hash, 2) % 16 * 256 + get_byte(hash, 3),
      get_byte(hash, 4) % 16 * 256 + get_byte(hash, 5)
    ];
  end loop;
  return hashes;
end
$$;
