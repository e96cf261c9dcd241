-- An array: the ids of the jobs that must wait for a lingering handler. Calls the function only if there is a handler.
case when exists (select from workhorse.lingering_handler) then workhorse.held_back_jobs() else '{}' end
