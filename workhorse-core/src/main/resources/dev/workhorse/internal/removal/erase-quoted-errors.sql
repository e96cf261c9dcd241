-- Part of erasing the personal data of jobs: removes the message and the stack trace from those errors of the parent
-- job :id that were caused by one of its erased children, :child_names, since they may quote the child's data. The
-- statement also writes the names of the children that caused each error to its JSON member fatalChildren. Errors
-- stored under schema version 1 have those names only in the message, so they would be lost.
-- Locks: the caller has locked the job.
-- Indexes: job_event_pk, job_outcome_pk.
with replacement as (
  select cast('{"message": "Failed at a child; this message was erased", "stack": null}' as jsonb) as members
),
history as (
  update workhorse.job_event
  set details = details || (select members from replacement)
    || jsonb_build_object('fatalChildren', array(select workhorse.fatal_children(details)))
  where job_id = :id
    and array(select workhorse.fatal_children(details)) && cast(:child_names as text[])
)
update workhorse.job_outcome
set error = error || (select members from replacement)
  || jsonb_build_object('fatalChildren', array(select workhorse.fatal_children(error)))
where job_id = :id
  and array(select workhorse.fatal_children(error)) && cast(:child_names as text[])
