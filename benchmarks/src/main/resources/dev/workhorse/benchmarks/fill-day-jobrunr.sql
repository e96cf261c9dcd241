-- Copies the only job :jobs times, spread evenly over the last :seconds. Ids are random, as real ones are.
insert into jobrunr_jobs (id, version, jobasjson, jobsignature, state, createdat, updatedat)
select past.id, version, replace(jobasjson, model.id, past.id), jobsignature, 'SUCCEEDED', createdat - age,
  updatedat - age
from (
  select cast(cast(md5(int4send(i)) as uuid) as text) as id,
    interval '1 second' * :seconds * (:jobs - i + 1) / :jobs as age
  from generate_series(1, :jobs) as i
  offset 0
) as past, (select * from jobrunr_jobs limit 1) as model
