-- Removes the message and the stack trace from the errors of job :id that one of the children :child_names caused.
-- fatalChildren is written out, because errors of schema version 1 name the child only in their message.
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
