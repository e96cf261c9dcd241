-- Returns the keys under which event_payload_idx stores a JSON document. Do not change its results: that index stores
-- them. If one document contains another (@>), its result contains the other's. The caller must still compare the two.
-- A GIN index never removes a key, so it gets hashes of 16 bits, of which there are only 65,536. Each scalar has two,
-- made from its value and the names of the members that lead to it. They are wider than those of tag_hashes, because a
-- payload can have hundreds of values. Scalars below max_depth have none, since each level copies all that it contains.
-- Locks nothing.
-- This is a stored function because the index and first_event_by_values must use the same expression.
create function workhorse.value_hashes(document jsonb) returns integer[]
language plpgsql immutable strict
set search_path = pg_catalog
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  max_depth constant integer := 32;
begin
  return array(
    with recursive node (depth, path, value) as (
      select 0, cast('' as bytea), document
      union all
      select node.depth + 1, child.path, child.value
      from node
      cross join lateral (
        select sha256(node.path || convert_to(member.key, 'UTF8')), member.value
        from jsonb_each(case when jsonb_typeof(node.value) = 'object' then node.value end) as member
        union all
        select node.path, element.value
        from jsonb_array_elements(case when jsonb_typeof(node.value) = 'array' then node.value end) as element
      ) as child (path, value)
      where jsonb_typeof(node.value) in ('object', 'array') and node.depth < max_depth
    )
    select unnest(array[get_byte(hash, 0) * 256 + get_byte(hash, 1), get_byte(hash, 2) * 256 + get_byte(hash, 3)])
    from (
      select sha256(node.path || convert_to(case jsonb_typeof(node.value)
        -- 1.0 equals 1.
        when 'number' then cast(trim_scale(cast(node.value as numeric)) as text)
        else cast(node.value as text)
      end, 'UTF8')) as hash
      from node
      where jsonb_typeof(node.value) not in ('object', 'array')
      offset 0
    ) as scalar
  );
end
$$;
