-- An expression for the lowest fencing token (fence) that a claim may assign: the claim's time in microseconds. A fence
-- identifies an attempt, so that writes of older attempts can be refused. Using the time keeps fences unique even after
-- a failover to an asynchronous standby has lost claims whose handlers still run.
-- Expects exactly one column named at.
cast(date_part('epoch', at) * 1000000 as bigint)
