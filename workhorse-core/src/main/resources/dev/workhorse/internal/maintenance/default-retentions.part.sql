-- The relation fallback (subject, time), with the retentions that apply while no node has set one. The subject
-- open-letters has none, because open dead letters then stay. The times are in hours, so no time zone changes them.
(
  values
    ('succeeded', interval '24 hours'), ('failed', interval '336 hours'), ('cancelled', interval '24 hours'),
    ('events', interval '24 hours'), ('open-letters', null)
) as fallback (subject, time)
