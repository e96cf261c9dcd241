-- An expression for the array of the ids of jobs that must not start yet, because a lingering handler, which has
-- outlived its attempt, would overlap with them. Skips the function call if there is no lingering handler.
case when exists (select from workhorse.lingering_handler) then workhorse.held_back_jobs() else '{}' end
