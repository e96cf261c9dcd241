-- A subquery for the search criteria, as (kind, value), by which a request to erase personal data can select a job
-- through job.tags: each tag as an exact tag, and in lower case as the text of a search.
select 'tag', unnest(job.tags)
union all
select 'text', lower(unnest(job.tags))
