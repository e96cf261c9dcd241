-- A select-list column with a short form of job.payload, for lists. A payload of up to 1,024 bytes is returned whole.
-- Of a larger JSON object, up to 20 short members are returned. The members keep their JSON paths, so that the endpoint
-- can still mask sensitive values.
case
  when octet_length(cast(job.payload as text)) <= 1024 then cast(job.payload as text)
  when jsonb_typeof(job.payload) = 'object' then (
    select cast(jsonb_object_agg(member.key, member.value) as text)
    from (
      select key, value
      from jsonb_each(job.payload)
      where octet_length(key) + octet_length(cast(value as text)) <= 256
      limit 20
    ) as member
  )
end as payload_excerpt
