-- A condition on a row of job_event: it says that a job was held within the last hour. A held job tries again every
-- minute, and so renews its entry. If it could not start for an hour, another issue says why.
-- Index: job_event_held_idx.
kind = 'postponed' and details -> 'held' is not null and at > (select workhorse.clock()) - interval '1 hour'
