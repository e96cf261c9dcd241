-- Takes running jobs from their worker and puts them back into their queue. The reason decides the new state:
--
--   reason     when                       state                   the next claim
--   retried    the attempt failed         scheduled until run_at  begins a new attempt
--   postponed  the job is to run later    scheduled until run_at  begins this attempt again
--   lost       the lease expired          ready                   begins a new attempt
--   released   the node stopped it        ready                   see below
--   unbegun    its handler never began    ready                   see below
--   suspended  the handler has to wait    waiting until run_at    continues the attempt
--
-- For the reasons released and unbegun, the next claim begins an attempt, unless the job was claimed to resume an
-- attempt after a wait: that attempt continues. For unbegun, an attempt that the undone claim began is not counted.
-- Expects moment (at) and putting_back (reason, run_at, attempt), with one row for each job_run row, which the
-- statement has locked. A job keeps its position in the queue if run_at is passed unchanged.
-- The including statement adds any further assignments, and the clauses "from putting_back", "where" and "returning".
update workhorse.job_run
set state = case
      when putting_back.reason = 'suspended' then 'waiting'
      when putting_back.reason in ('retried', 'postponed') and putting_back.run_at > (select moment.at from moment)
      then 'scheduled'
      else 'ready'
    end,
    run_at = putting_back.run_at,
    attempt = putting_back.attempt
      - case
        when putting_back.reason = 'postponed' or (putting_back.reason = 'unbegun' and not job_run.suspended) then 1
        else 0
      end,
    suspended = putting_back.reason = 'suspended'
      or (putting_back.reason in ('released', 'unbegun') and job_run.suspended),
    ahead = putting_back.reason = 'unbegun' or (putting_back.reason = 'suspended' and job_run.ahead),
    worker = null,
    started_at = null,
    lease_until = null
