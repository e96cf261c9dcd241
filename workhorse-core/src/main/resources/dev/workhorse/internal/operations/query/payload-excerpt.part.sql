-- The payload of job as JSON text if it is short, and otherwise up to 20 short members of an object. Members keep their
-- paths, so that the endpoint can mask them.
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
