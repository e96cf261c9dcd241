-- The condition that a job has the tag :tag, in the form that job_tags_idx serves. That index only has hashes, which
-- other tags can share.
workhorse.tag_hashes(job.tags) @> workhorse.tag_hashes(array[cast(:tag as text)])
and job.tags @> array[cast(:tag as text)]
