-- Locks a bulk action unless it has expired, so that its steps follow each other. In a transaction of its own, the
-- step plans as workers do, since planning costs more than changing a job. Index: bulk_action_pk.
select
  bulk_action.*,
  case when :own then concat(
    set_config('plan_cache_mode', 'force_generic_plan', true), set_config('jit', 'off', true),
    set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true)
  ) end as settings
from workhorse.bulk_action
where id = :id
  and prepared_at > workhorse.clock() - interval '24 hours'
for no key update
