-- Removes the set-up of a node that stops.
-- Locks: its row.
-- Index: node_setup_pk.
delete from workhorse.node_setup
where id = :id
