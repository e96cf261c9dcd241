-- Reads a stored look, if it is younger than :max_age_ms. One from the future is ignored, as the clock was set back.
-- Locks: none.
-- Index: shared_look_pk.
select content, cast(extract(epoch from moment.at - taken_at) * 1000 as bigint) as age_ms
from workhorse.shared_look
cross join (select workhorse.clock() as at offset 0) as moment
where name = :name and role = cast(current_user as text)
  and taken_at > moment.at - make_interval(secs => :max_age_ms / 1000.0) and taken_at <= moment.at
