-- Lists the durable listeners that nodes have declared, whether or not such a node is running.
-- Locks: none.
-- Indexes: declaration_pk.
select name, cast(value as text) as listener
from workhorse.declaration
where kind = 'listener'
order by name
