-- A condition: jobs of :queue may be claimed, because it is not paused. Index: queue_control_pk.
not exists (select from workhorse.queue_control where queue_control.queue = :queue)
