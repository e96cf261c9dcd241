-- Describes all but the functions as text. Columns are sorted by name, as their position depends on the upgrades.
with relation as (
  select pg_class.oid, pg_class.relname, pg_class.relkind, pg_class.reloptions
  from pg_class
  where relnamespace = 'workhorse'::regnamespace and relname not like 'databasechangelog%'
),
line as (
  select relname as owner, 0 as part, '' as name,
    case relkind when 'v' then E'\nview ' when 'c' then E'\ntype ' else E'\ntable ' end || relname
    || coalesce(' with (' || (select string_agg(o, ', ' order by o) from unnest(reloptions) as o) || ')', '')
    || coalesce(' -- ' || obj_description(oid, 'pg_class'), '') as text
  from relation
  where relkind in ('r', 'p', 'v', 'c')
  union all
  select relname, 1, attname::text, '  column ' || attname || ' ' || format_type(atttypid, atttypmod)
    || case when attnotnull then ' not null' else '' end
    || case attidentity when 'a' then ' generated always as identity' when 'd' then ' by default as identity'
       else '' end
    || coalesce(case attgenerated when '' then ' default ' else ' generated as ' end || pg_get_expr(adbin, adrelid), '')
    || coalesce(' -- ' || col_description(attrelid, attnum), '')
  from relation
  join pg_attribute on attrelid = relation.oid and attnum > 0 and not attisdropped
  left join pg_attrdef on adrelid = attrelid and adnum = attnum
  where relkind in ('r', 'p', 'v', 'c')
  union all
  select relname, 2, conname, '  constraint ' || conname || ' ' || pg_get_constraintdef(pg_constraint.oid)
  from relation
  join pg_constraint on conrelid = relation.oid
  where contype <> 'n'
  union all
  select relation.relname, 3, pg_class.relname, '  ' || pg_get_indexdef(indexrelid)
    || case when indisvalid then '' else ' INVALID' end
  from relation
  join pg_index on indrelid = relation.oid
  join pg_class on pg_class.oid = indexrelid
  union all
  select relname, 4, tgname, '  ' || pg_get_triggerdef(pg_trigger.oid)
  from relation
  join pg_trigger on tgrelid = relation.oid and not tgisinternal
  union all
  select relname, 0, '', E'\nsequence ' || relname || ' cache ' || seqcache
  from relation
  join pg_sequence on seqrelid = relation.oid
  union all
  select typname, 0, conname, E'\ndomain ' || typname || ' ' || format_type(typbasetype, typtypmod)
    || coalesce(' ' || pg_get_constraintdef(pg_constraint.oid), '')
  from pg_type
  left join pg_constraint on contypid = pg_type.oid
  where typnamespace = 'workhorse'::regnamespace and typtype = 'd'
)
select string_agg(text, E'\n' order by owner collate "C", part, name collate "C") || E'\n' from line
