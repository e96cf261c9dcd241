-- Reads the cached statistics, and whether they are younger than :max_age_ms.
-- Locks: none.
-- Indexes: none; job_statistics has at most one row.
select content, taken_at, taken_at > workhorse.clock() - make_interval(secs => :max_age_ms / 1000.0) as fresh
from workhorse.job_statistics
