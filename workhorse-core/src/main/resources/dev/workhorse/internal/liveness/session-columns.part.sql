-- Describes the session "activity" for an operator. Leaves out its statement, which can contain the application's data.
activity.pid,
activity.usename as role,
activity.application_name,
host(activity.client_addr) as address
