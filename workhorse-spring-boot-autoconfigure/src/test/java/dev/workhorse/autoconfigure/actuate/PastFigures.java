package dev.workhorse.autoconfigure.actuate;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Stores the figures of an uneventful past, which no test could wait for.
 */
final class PastFigures {

	private PastFigures() {
	}

	/**
	 * Store eight days of a type, with more jobs by day than by night.
	 * @param perMinute how many jobs succeed on average
	 * @param millis about how long they run
	 */
	static void store(JdbcTemplate jdbc, String type, double perMinute, int millis) {
		jdbc.update(
				"""
						with steps as (
						  select 1 as minutes, at
						  from generate_series(
						    date_trunc('hour', now(), 'UTC') - interval '1 hour', date_trunc('minute', now()) - interval '1 minute',
						    interval '1 minute'
						  ) as at
						  union all
						  select 60, date_trunc('hour', now(), 'UTC') - hours * interval '1 hour'
						  from generate_series(2, 192) as hours
						), load as materialized (
						  select *, round(minutes * ? * (0.85 + 0.3 * random() + 0.5 * sin((extract(hour from at) - 8) / 3.82))) as jobs
						  from steps
						), buckets as materialized (
						  select *, cast(1 + 4 * log(2, cast(? as numeric)) as integer) as ran, cast(13 + 2 * random() as integer) as waited
						  from load
						)
						insert into workhorse.type_history (
						  minutes, at, type, accepted, repeated, succeeded, failed, failed_attempts, postponements, waits, runs
						)
						select
						  minutes, at, ?, jobs, round(jobs * 0.25), jobs, 0, 0, 0,
						  trunc(cast(jobs * 0.9 as bigint) * 1e12 ^ (waited - 5) + cast(jobs * 0.1 as bigint) * 1e12 ^ waited),
						  trunc(cast(jobs * 0.9 as bigint) * 1e12 ^ ran + cast(jobs * 0.1 as bigint) * 1e12 ^ (ran + 6))
						from buckets
						where jobs > 0
						on conflict do nothing""",
				perMinute, millis, type);
	}

}
