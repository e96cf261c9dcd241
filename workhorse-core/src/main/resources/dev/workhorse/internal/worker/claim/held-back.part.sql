-- An expression for the array of the ids of jobs that must not start yet, because they would run at the same time as a
-- lingering handler (one that still runs after its attempt ended). Skips the function call if there is no lingering
-- handler.
case when exists (select from workhorse.lingering_handler) then workhorse.held_back_jobs() else '{}' end
