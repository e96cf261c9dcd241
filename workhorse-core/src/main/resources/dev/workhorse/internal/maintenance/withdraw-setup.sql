-- Deletes the reported retention settings and configuration warnings of a node that is stopping.
-- Locks: its row.
-- Index: node_setup_pk.
delete from workhorse.node_setup
where id = :id
