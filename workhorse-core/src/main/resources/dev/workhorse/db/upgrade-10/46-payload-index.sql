--liquibase formatted sql

-- The new index of events comes before the functions that use it. Otherwise each wait of a running node would read all
-- events while it is built. So its own function comes first, too; db/functions/events has the comments.
--changeset workhorse:10-value-hashes splitStatements:false
create function ${schema}.value_hashes(document jsonb) returns integer[]
language plpgsql immutable strict
set search_path = pg_catalog
as $$
declare
  max_depth constant integer := 32;
  max_elements constant integer := 16;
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

-- Covers only dispatched events, so the emitting transaction does not pay for it. The condition is spelled differently
-- from that of event_dispatched_idx, so that no plan can read that index instead.
--changeset workhorse:10-new-payload-idx runInTransaction:false
drop index concurrently if exists ${schema}.event_new_payload_idx;
create index concurrently event_new_payload_idx on ${schema}.event
  using gin (${schema}.value_hashes(jsonb_set('{}', array[name], payload))) with (gin_pending_list_limit = 64)
  where num_nulls(dispatched_at) = 0;

-- Each analyze would hash 30,000 payloads, for statistics that the planner ignores on a partial index.
--changeset workhorse:10-payload-idx-statistics
alter index ${schema}.event_new_payload_idx alter column 1 set statistics 0;
