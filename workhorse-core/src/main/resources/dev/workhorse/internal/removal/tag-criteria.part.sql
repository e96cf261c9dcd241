-- The kinds and values by which an erasure finds job.tags: as a tag, and as the text of a search.
select 'tag', unnest(job.tags)
union all
select 'text', lower(unnest(job.tags))
