-- Lists the tables of a schema that have turned autovacuum off, for their rows or for their TOAST table.
-- Locks: none.
-- Index: those of the catalog.
select distinct format('%I.%I', n.nspname, t.relname) as name
from pg_catalog.pg_namespace n
join pg_catalog.pg_class t on t.relnamespace = n.oid and t.relkind = 'r'
left join pg_catalog.pg_class toast on toast.oid = t.reltoastrelid
cross join pg_catalog.pg_options_to_table(t.reloptions || toast.reloptions) o
where n.nspname = :schema
  and case when o.option_name = 'autovacuum_enabled' then not cast(o.option_value as boolean) end
order by name
