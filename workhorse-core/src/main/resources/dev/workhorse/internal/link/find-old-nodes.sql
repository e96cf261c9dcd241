-- Names live nodes of schema version 1, whose retention ignores links. Locks nothing; the table is small.
select worker.name
from workhorse.worker
where not worker.reports_returns
  and worker.alive_until > workhorse.clock()
order by worker.name
limit 10
