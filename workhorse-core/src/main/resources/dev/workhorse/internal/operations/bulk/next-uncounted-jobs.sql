-- For the preview of a bulk retry, lists the next selected jobs whose related jobs still have to be counted. These are
-- the jobs of the list :linked_id that are not yet in the list :notes_id.
-- Locks: none.
-- Index: bulk_action_job_pk.
select linked.job_id as id
from workhorse.bulk_action_job as linked
where linked.action_id = :linked_id and linked.turn = 0 and linked.place = 0 and linked.job_id > :after_id
  and (
    select true
    from workhorse.bulk_action_job
    where action_id = :notes_id and turn = 0 and place = 0 and job_id = linked.job_id
  ) is null
order by linked.job_id
limit :max_jobs
