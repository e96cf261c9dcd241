-- Converts an event filter, which maps JSON pointers to values, into JSON documents for an index search with the @>
-- operator. Every matching payload contains at least one of these documents, and has all its value_hashes. There can be
-- several, because a number in a pointer names a member of an object, or an element of a short or a long array. Call
-- the function with depth 1.
-- A condition that several forms meet (see matches) is left out.
-- Locks nothing.
-- This is a stored function because it is recursive.
create function workhorse.filter_patterns(filter jsonb, depth integer) returns jsonb[]
language plpgsql immutable
as $$
declare
  max_patterns constant integer := 32;
  -- The longest array whose elements value_hashes reads. A filter has fewer pointers than that.
  max_elements constant integer := 16;
  objects jsonb[] := array['{}'];
  arrays jsonb[] := array['[]'];
  branch record;
  nested jsonb[];
begin
  for branch in
    select (workhorse.pointer_path(key))[depth] as part, jsonb_object_agg(key, value) as filter
    from jsonb_each(filter)
    where not starts_with(key, 'any:') and cast(value as text) !~ '^"[-+0-9]+T[0-9:.]+(Z|[-+][0-9:]+)"$'
    group by 1
  loop
    if branch.part is null then
      return array(select value from jsonb_each(branch.filter));
    end if;
    nested := workhorse.filter_patterns(branch.filter, depth + 1);
    -- Skip a condition that would create too many patterns. That is safe, because it only widens the search.
    continue when cardinality(objects) * cardinality(nested) > max_patterns;
    objects := array(
      select base || jsonb_build_object(branch.part, added) from unnest(objects) as base, unnest(nested) as added
    );
    arrays := array(
      select base || jsonb_build_array(added)
      from unnest(arrays) as base, unnest(nested) as added
      where branch.part ~ '^\s*[-+]?\d+$'
    );
  end loop;
  -- The padding makes an array long. Its first element contains the padding, so the pattern matches the same payloads.
  return objects || arrays || array(
    select short || to_jsonb(array_fill(
      case jsonb_typeof(short -> 0) when 'object' then '{}' when 'array' then '[]' else short -> 0 end,
      array[max_elements]
    ))
    from unnest(arrays) as short
    where short <> '[]'
  );
end
$$;
