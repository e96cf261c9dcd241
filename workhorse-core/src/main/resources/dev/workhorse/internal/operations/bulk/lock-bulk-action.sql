-- Returns a bulk action unless it has expired. If the transaction is Workhorse's own (:own), it also applies the
-- worker's planner settings, because planning costs more than changing a job.
-- Locks: the action, so that its steps run one at a time.
-- Index: bulk_action_pk.
select
  bulk_action.*,
  case when :own then concat(
    set_config('plan_cache_mode', 'force_generic_plan', true),
    set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true)
  ) end as settings
from workhorse.bulk_action
where id = :id
  and prepared_at > workhorse.clock() - interval '24 hours'
for no key update
