-- Returns the keys under which event_payload_idx stores a JSON document. Do not change its results: that index stores
-- them. If one document contains another (@>) whose arrays are long in the same places, its result contains the
-- other's. The caller must still compare the two.
-- A GIN index never removes a key, so it gets hashes of 16 bits, of which there are only 65,536. Each scalar has two,
-- made from its value and the names of the members that lead to it. They are wider than those of tag_hashes, because a
-- payload can have hundreds of values. Scalars below max_depth have none, since each level copies all that it contains.
-- An array of over max_elements is long, and counts as [null]. Such lists hold most values of a large payload, but few
-- filters point into them. filter_patterns knows this length too.
-- PostgreSQL keeps these hash functions stable for its hash partitions, and gives 1.0 the hash of 1.
-- Locks nothing.
-- This is a stored function because the index and first_event_by_values must use the same expression. It runs for each
-- dispatched event, so it has only loops: starting a query would cost more than all of them.
create function workhorse.value_hashes(document jsonb) returns integer[]
language plpgsql immutable strict
set search_path = pg_catalog
as $$
declare
  max_depth constant integer := 32;
  max_elements constant integer := 16;
  -- The values of one level, and a hash of the path to each
  nodes jsonb[] := array[document];
  paths bigint[] := '{0}';
  next_nodes jsonb[];
  next_paths bigint[];
  node jsonb;
  members jsonb;
  hash bigint;
  hashes integer[] := '{}';
begin
  for depth in 0..max_depth loop
    next_nodes := '{}';
    next_paths := '{}';
    for place in 1..cardinality(nodes) loop
      node := nodes[place];
      case jsonb_typeof(node)
        when 'object' then
          members := jsonb_path_query_array(node, 'strict $.keyvalue()');
          for member in 0..jsonb_array_length(members) - 1 loop
            next_nodes := array_append(next_nodes, members -> member -> 'value');
            hash := hashtextextended(members -> member ->> 'key' collate "C", paths[place]);
            next_paths := array_append(next_paths, hash);
          end loop;
        when 'array' then
          if jsonb_array_length(node) > max_elements then
            node := '[null]';
          end if;
          for element in 0..jsonb_array_length(node) - 1 loop
            next_nodes := array_append(next_nodes, node -> element);
            next_paths := array_append(next_paths, paths[place]);
          end loop;
        else
          hash := jsonb_hash_extended(node, paths[place]);
          hashes := array_append(hashes, cast(hash & 65535 as integer));
          hashes := array_append(hashes, cast((hash >> 32) & 65535 as integer));
      end case;
    end loop;
    exit when cardinality(next_nodes) = 0;
    nodes := next_nodes;
    paths := next_paths;
  end loop;
  return hashes;
end
$$;
