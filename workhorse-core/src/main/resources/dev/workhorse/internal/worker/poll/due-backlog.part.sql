-- A select list that describes a full batch of due jobs, behind which more may be due: the queue and the priority of
-- each job, and the last due time. All are null unless the batch is full.
-- Expects due (queue, priority, run_at).
(select array_agg(due.queue) from due having count(*) = :max_jobs) as backlog_queues,
(select array_agg(cast(due.priority as integer)) from due having count(*) = :max_jobs) as backlog_priorities,
(select max(due.run_at) from due having count(*) = :max_jobs) as backlog_reached
