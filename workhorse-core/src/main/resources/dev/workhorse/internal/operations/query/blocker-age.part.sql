-- A scalar subquery for the age, in transaction ids, from which a snapshot counts as blocking vacuum. It is the age of
-- an activity row that was written at least five minutes ago, which converts five minutes into transaction ids.
(
  select age(activity.xmin)
  from workhorse.activity
  where minute <= (select workhorse.clock()) - interval '6 minutes'
  order by minute desc
  limit 1
)
