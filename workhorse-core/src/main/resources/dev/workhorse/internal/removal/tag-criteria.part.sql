-- A request to erase personal data selects jobs by search criteria. This subquery lists the criteria that match a job
-- through its tags, as rows of (kind, value): ('tag', the tag) for a search by exact tag, and ('text', the tag in lower
-- case) for a text search.
select 'tag', unnest(job.tags)
union all
select 'text', lower(unnest(job.tags))
