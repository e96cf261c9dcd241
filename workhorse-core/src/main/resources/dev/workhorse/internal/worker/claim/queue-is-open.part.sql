-- A condition: the queue asked.queue is not paused. Expects asked (queue).
-- Index: queue_control_pk.
not exists (select from workhorse.queue_control where queue_control.queue = asked.queue)
