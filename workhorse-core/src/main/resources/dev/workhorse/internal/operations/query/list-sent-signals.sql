-- Lists a page of the signals of a job, newest first, each with the step that has read it.
-- Locks: none.
-- Indexes: event_job_idx, job_wait_pk, job_event_pk.
with page as materialized (
  select id, name, emitted_at, audit, payload
  from workhorse.event
  where job_id = :job_id
    and (emitted_at, id)
      < (coalesce(cast(:after_at as timestamptz), 'infinity'), coalesce(cast(:after_id as uuid), :job_id))
  order by emitted_at desc, id desc
  limit :max_rows
),
received as materialized (
  select name, event_id from workhorse.job_wait where job_id = :job_id and event_id is not null
),
refused as materialized (
  select cast(details ->> 'signal' as uuid) as event_id, details ->> 'refusal' as message
  from workhorse.job_event
  where job_id = :job_id
    and kind = 'signal-discarded'
)
select
  page.id, workhorse.signal_name(page.name) as signal, page.emitted_at, page.audit ->> 'by' as by,
  page.audit ->> 'reason' as reason, cast(page.payload as text) as payload, received.name as step,
  starts_with(page.name, 'workhorse.signal/discarded/') as discarded, refused.message as discard_message,
  true as passes, row_number() over (order by page.emitted_at desc, page.id desc) as row_no
from page
left join received on received.event_id = page.id
left join refused on refused.event_id = page.id
order by page.emitted_at desc, page.id desc
