-- Plans the copies of the only job in the store. Takes their number, and the seconds over which they were accepted
-- until a minute ago. Their ids start with that time, as real ones do.
create temporary table copy as
select
  number, accepted_at, accepted_at - model.created_at as shift, model.id as model_id,
  cast(
    lpad(to_hex(cast(extract(epoch from accepted_at) * 1000 as bigint)), 12, '0') || '70008' || lpad(to_hex(number), 15, '0')
    as uuid
  ) as id
from (select cast(? as integer) as jobs, cast(? as integer) * interval '1 second' as period) as given
cross join workhorse.job as model
cross join generate_series(1, given.jobs) as number
cross join lateral (
  select now() - interval '1 minute' - given.period * (1 - cast(number as float8) / given.jobs) as accepted_at
) as acceptance
