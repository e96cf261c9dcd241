-- Whether the session "activity" has an open transaction in this database, and has waited for its client for
-- :silent_ms. It is null for the session of a role that this one may not see.
activity.datname = current_database()
and activity.xact_start is not null
and activity.wait_event_type = 'Client'
and activity.state_change < statement_timestamp() - cast(:silent_ms as integer) * interval '1 millisecond'
