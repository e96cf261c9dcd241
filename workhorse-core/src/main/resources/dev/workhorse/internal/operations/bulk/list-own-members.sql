-- Lists the live members that a group created, before a position in its list, from last to first.
-- Locks: none.
-- Indexes: job_link_pk, job_waiter_pk, job_outcome_pk, job_run_pk.
select link.place, link.job_id
from workhorse.links_of(:id) as link
where link.place < :before
  and link.own
  and link.state in ('scheduled', 'ready', 'running', 'waiting')
order by link.place desc
limit :max_rows
