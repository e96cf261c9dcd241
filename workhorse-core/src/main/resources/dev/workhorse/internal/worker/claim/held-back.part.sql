-- Returns an array with the ids of the jobs that must wait for a lingering handler. Skips the function if none lingers.
case when exists (select from workhorse.lingering_handler) then workhorse.held_back_jobs() else '{}' end
