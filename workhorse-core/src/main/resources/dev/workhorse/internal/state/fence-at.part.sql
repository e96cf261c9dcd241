-- The lowest fence of a claim, which is its time in microseconds. It thus differs from the fences of claims that were
-- lost in a failover to an asynchronous standby, whose handlers may still run. Expects one column named at.
cast(date_part('epoch', at) * 1000000 as bigint)
