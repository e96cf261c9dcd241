-- The age in transactions from which a snapshot counts as blocking vacuum: that of counts stored five minutes ago.
(
  select age(activity.xmin)
  from workhorse.activity
  where minute <= (select workhorse.clock()) - interval '6 minutes'
  order by minute desc
  limit 1
)
