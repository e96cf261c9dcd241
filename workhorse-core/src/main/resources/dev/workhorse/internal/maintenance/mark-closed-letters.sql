-- Sets taken_over on dead letters whose work a redrive or a newer job has taken over, so that counts can skip them by
-- index. Handles the next 1,000 dead letters before the cursor. Returns the next cursor and how many rows were flagged,
-- or no row after the last page.
-- Locks: their job_outcome rows; skips locked ones.
-- Indexes: job_outcome_pending_idx, job_outcome_pk, job_pk, job_event_pk.
with letter as materialized (
  select id, finished_at, closed
  from workhorse.next_letters(
    coalesce(cast(:before_at as timestamptz), 'infinity'), cast(:before_id as uuid), '-infinity', null
  )
),
marked as (
  update workhorse.job_outcome
  set taken_over = true
  where job_outcome.ctid = any (array(
    select outcome.ctid
    from letter
    cross join lateral (
      select ctid from workhorse.job_outcome where letter.closed and job_id = letter.id for no key update skip locked
    ) as outcome
  ))
  returning job_outcome.job_id
)
select finished_at, id, (select count(*) from marked) as marked
from letter
where (select count(*) from letter) = 1000
order by finished_at, id
limit 1
