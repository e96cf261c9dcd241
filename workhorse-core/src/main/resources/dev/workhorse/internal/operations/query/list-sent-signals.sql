-- Lists a page of the signals of a job, newest first, each with the step that has read it. The page ends once the
-- payloads add up to :max_bytes, and the remaining payloads are not read. An answer is listed under the name of the
-- step that asked. Its stored name ends with the id of its question.
-- Locks: none.
-- Indexes: event_job_idx, event_pk, job_wait_pk, job_event_pk.
with recursive listed as materialized (
  select array(
    select id
    from workhorse.event
    where job_id = :job_id
      and (emitted_at, id)
        < (coalesce(cast(:after_at as timestamptz), 'infinity'), coalesce(cast(:after_id as uuid), :job_id))
    order by emitted_at desc, id desc
    limit :max_rows
  ) as ids
),
page (row_no, bytes, id, name, emitted_at, audit, payload) as (
  select
    0, cast(0 as bigint), cast(null as uuid), cast(null as text), cast(null as timestamptz), cast(null as jsonb),
    cast(null as text)
  union all
  select page.row_no + 1, page.bytes + octet_length(next.payload), next.*
  from page
  cross join lateral (
    select id, name, emitted_at, audit, cast(payload as text) as payload
    from workhorse.event
    where id = (select ids from listed)[page.row_no + 1]
    limit 1
  ) as next
  where page.bytes < :max_bytes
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
  page.id, coalesce(page.audit ->> 'step', workhorse.signal_name(page.name)) as signal,
  case when page.audit ->> 'step' is not null then cast(right(page.name, 36) as uuid) end as question_id,
  page.emitted_at, page.audit ->> 'by' as by,
  page.audit ->> 'reason' as reason, page.payload, received.name as step,
  starts_with(page.name, 'workhorse.signal/discarded/') as discarded, refused.message as discard_message,
  true as passes, page.row_no, page.bytes >= :max_bytes as fills_page
from page
left join received on received.event_id = page.id
left join refused on refused.event_id = page.id
where page.row_no > 0
order by page.row_no
