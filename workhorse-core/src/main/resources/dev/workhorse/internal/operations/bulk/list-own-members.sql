-- Lists the unfinished members of the group whose callback is the job :id, from last to first, starting before the
-- position :before. Only members that were enqueued together with the group count (job_link.own), and no existing jobs
-- that it merely waits for.
-- Locks: none.
-- Indexes: job_link_pk, job_waiter_pk, job_outcome_pk, job_run_pk.
select link.place, link.job_id
from workhorse.links_of(:id) as link
where link.place < :before
  and link.own
  and link.state in ('scheduled', 'ready', 'running', 'waiting')
order by link.place desc
limit :max_rows
