-- A scalar subquery for a threshold: a snapshot that is at least this many transaction ids old counts as blocking
-- vacuum. The threshold is about the number of transaction ids used in the last five minutes. It is measured as the age
-- of a row from that time in the table activity, whose rows are written once a minute.
(
  select age(activity.xmin)
  from workhorse.activity
  where minute <= (select workhorse.clock()) - interval '6 minutes'
  order by minute desc
  limit 1
)
