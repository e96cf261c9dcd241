-- Reads the database's time.
-- Locks: none.
select workhorse.clock() as at
