-- Copies the only workflow :jobs times, spread evenly over the last :seconds. Ids are random, as real ones are.
insert into dbos.workflow_status (
  workflow_uuid, status, name, output, executor_id, application_version, class_name, recovery_attempts, queue_name,
  inputs, priority, owner_xid, serialization, created_at, updated_at, started_at_epoch_ms, completed_at
)
select past.id, status, name, output, executor_id, application_version, class_name, recovery_attempts, queue_name,
  inputs, priority, owner_xid, serialization, created_at - age, updated_at - age, started_at_epoch_ms - age,
  completed_at - age
from (
  select cast(md5(int4send(i)) as uuid) as id, cast(1000 as bigint) * :seconds * (:jobs - i + 1) / :jobs as age
  from generate_series(1, :jobs) as i
) as past, (select * from dbos.workflow_status limit 1) as model
