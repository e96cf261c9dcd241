-- A scalar subquery for the age, in transaction ids, from which a snapshot counts as blocking vacuum. It is the age of
-- a row in the activity table that was written at least five minutes ago, and so about the number of transaction ids
-- used since then.
(
  select age(activity.xmin)
  from workhorse.activity
  where minute <= (select workhorse.clock()) - interval '6 minutes'
  order by minute desc
  limit 1
)
