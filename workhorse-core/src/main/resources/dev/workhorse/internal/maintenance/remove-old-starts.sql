-- Removes starts that no rate counts any more, a bounded number at a time. Index: start_log_kept_idx.
delete from workhorse.start_log
where start_log.ctid = any (array(
  select old.ctid
  from workhorse.start_log as old
  where old.keep_until < (select workhorse.clock())
  order by old.keep_until
  limit :most
))
