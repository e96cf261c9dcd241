-- A condition: peer, a row of worker, is a live node other than :worker, and serves :queue.
peer.id <> :worker
  and peer.alive_until > (select workhorse.clock())
  and cast(:queue as text) = any (peer.queues)
