-- Prints one line for each broken promise.
select format('%s of round %s ran %s times', kind, round, count(id))
from round
cross join unnest(array['default', 'ordered', 'limited', 'rated', 'first-step', 'child', 'last-step', 'booked']) as kind
left join execution using (round, kind)
group by kind, round
having count(id) <> 1;

select format('%s of round %s ran %s times', kind, round, count(id))
from generate_series(1, 5) as round
cross join unnest(array['held-default', 'held-ordered']) as kind
left join execution using (round, kind)
group by kind, round
having count(id) <> 1;

select format('the moved job of round %s ran %s times', round, count(id))
from generate_series(1, 20) as moved (round)
left join (select * from execution where kind = 'moved') as execution using (round)
group by round
having count(id) <> 1;

select format('moved job %s is in %s with priority %s', id, queue, priority)
from workhorse.job
where payload ->> 'kind' = 'moved' and (queue <> 'rescued' or priority < 50);

select format('job %s ended as %s in attempt %s: %s', job_id, state, attempt, error ->> 'message')
from workhorse.job_outcome
where state <> 'succeeded' or attempt > 1;

create temporary view successive as
select execution.*, lag(round) over keyed as previous_round, lag(ended_at) over keyed as previous_end
from execution
window keyed as (partition by kind, key order by started_at);

select format('%s %s ran round %s on %s after round %s', kind, key, round, node, previous_round)
from successive
where kind in ('ordered', 'latest', 'held-ordered') and round <= previous_round;

select format('%s %s began round %s on %s during round %s', kind, key, round, node, previous_round)
from successive
where kind in ('ordered', 'latest', 'limited', 'own-concurrency') and started_at < previous_end;

select format('a fixed delay of a second ran %s after its last run', started_at - previous_end)
from successive
where kind = 'delayed' and started_at < previous_end + interval '1 second';

select 'the fixed delay did not recur' from execution where kind = 'delayed' having count(*) < 3;

select format('the latest request of %s never ran', name)
from node
where not exists (select from execution where kind = 'latest' and key = name and round = last_round);

select format('%s limited jobs ran at %s', count(*), one.started_at)
from execution as one
join execution as other on other.kind = one.kind and one.started_at between other.started_at and other.ended_at
where one.kind = 'limited'
group by one.id
having count(*) > 2;

-- Five a second, and the burst of five that the release allows.
select format('%s rated jobs started in the ten seconds before %s', starts, started_at)
from (
  select started_at, count(*) over (order by started_at range interval '10 seconds' preceding) as starts
  from workhorse.job_outcome
  join workhorse.job on job.id = job_id
  where job.queue = 'rated'
) as counted
where starts > 55;

select format('three jobs of a key with two starts a second started from %s to %s', earlier, started_at)
from (
  select started_at, lag(started_at, 2) over (order by started_at) as earlier
  from workhorse.job_outcome
  join workhorse.job on job.id = job_id
  where job.concurrency_key = 'own-rate'
) as counted
where started_at < earlier + interval '1 second';

select format('job %s has the key %s', id, concurrency_key)
from workhorse.job
where concurrency_key <> payload ->> 'key';

select format('job %s lacks the key of its schedule', id)
from workhorse.job
where payload ->> 'kind' = 'delayed' and concurrency_key is null;

select format('the last event of %s ran %s times', name, count(id))
from node
left join execution on kind = 'left-behind' and key = name
where name like 'new%'
group by name
having count(id) <> 1;

select format('the versions did not repeat each other''s %s with and without a key', type)
from workhorse.job
where type in ('steps', 'book')
group by type
having count(concurrency_key) in (0, count(*));

-- A run proves nothing unless the versions have shared the work.
select format('only one version ran %s after the upgrade', kind)
from execution
where kind not in ('delayed', 'left-behind', 'moved') and kind not like 'held-%' and kind not like 'own-%'
  and started_at >= (select min(started_at) from execution where node like 'new%')
group by kind
having count(distinct left(node, 3)) < 2;

select 'steps did not pass between the versions in both directions'
from execution as began
join execution as ended using (round)
where began.kind = 'first-step' and ended.kind = 'last-step' and left(began.node, 3) <> left(ended.node, 3)
having count(distinct left(began.node, 3)) < 2;
