-- A comment's apostrophe opens no string.
select 'workhorse.signal/', 'a -- b', 'at :noon', 'it''s workhorse.x', e'\' workhorse.y', workhorse.clock(), :id -- end
