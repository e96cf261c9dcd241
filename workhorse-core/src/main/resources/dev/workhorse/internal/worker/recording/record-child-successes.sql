-- Does the work of record-successes.sql for a batch that has children. With :resumes, it makes each parent that has
-- nothing left to wait for ready with the same commit, and the columns next_* describe that parent. Every other parent
-- gets a wake-up request, because its suspension or the end of another child may be about to commit.
-- Locks: the job_run rows, then those of the parents to resume. Skips locked ones.
-- Indexes: job_run_pk, job_pk, job_wait_pk.
with
\ir successes.part.sql,
moment as materialized (
  select workhorse.clock() as at
),
child as materialized (
  select ended.*, (select job.parent_id from workhorse.job where job.id = ended.job_id) as of_parent
  from ended
),
requested as (
  -- still_waits is volatile, so it sees the ends that this statement has written.
  select child.of_parent as job_id from child where :resumes
),
\ir ../woken.part.sql,
resumed as (
  \ir ../../state/make-ready.part.sql
  from moment
  where job_run.ctid = any (array(select woken.ctid from woken))
  returning job_run.job_id, job_run.queue, job_run.type, job_run.run_at - moment.at as until_due
),
follow_up as (
  insert into workhorse.follow_up (job_id, kind)
  select distinct child.of_parent, 'wake'
  from child
  where child.of_parent is not null and child.of_parent not in (select resumed.job_id from resumed)
)
select
  child.job_id, child.fence, child.state as ending, child.next_id is not null as followed, child.watched,
  resumed.job_id as next_job_id, resumed.queue as next_queue, resumed.type as next_type,
  floor(extract(epoch from resumed.until_due) * 1000) as next_due_ms
from child
left join resumed on resumed.job_id = child.of_parent
