-- Reads the questions that a job has asked, from the position :seq on. It stops once they have :max_bytes in total.
-- Locks: none.
-- Index: job_wait_pk.
select name, question_id, question
from (
  select
    name, question_id, cast(question as text) as question,
    sum(octet_length(cast(question as text))) over (order by seq rows between unbounded preceding and 1 preceding)
      as earlier_bytes
  from workhorse.job_wait
  where job_id = :job_id
    and question_id is not null
    and seq >= :seq
) as asked
where coalesce(earlier_bytes, 0) < :max_bytes
