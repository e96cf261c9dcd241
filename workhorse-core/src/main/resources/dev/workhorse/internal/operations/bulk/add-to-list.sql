-- Adds each given job once to the list :list_id of a count. Such a list is ordered by job id.
-- Locks: the list. The caller has locked its action.
-- Indexes: bulk_action_pk, bulk_action_job_pk.
with added as (
  insert into workhorse.bulk_action_job (action_id, turn, place, job_id, replacements)
  select :list_id, 0, 0, given.id, 0
  from unnest(cast(:ids as uuid[])) as given (id)
  on conflict do nothing
  returning job_id
)
update workhorse.bulk_action
set total = total + (select count(*) from added)
where id = :list_id
