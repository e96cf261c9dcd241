package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Measures the database's CPU time for a request whose key comes back after its job has
 * succeeded, against a new idempotency key on the same kind of connection.
 */
final class ReturningKeys {

	private static final int STORED_JOBS = 50_000;

	private static final int WARM_REQUESTS = 300;

	/** After this many requests, the driver and the server have cached their plans. */
	private static final int WARM_UP_REQUESTS = 15;

	private static final int YOUNG_CONNECTIONS = 5;

	/** The first request of a connection loads the catalog, and is not counted. */
	private static final int YOUNG_REQUESTS = 9;

	/** Ends all jobs as a worker would, and moves their windows into the past. */
	private static final String END_JOBS = """
			with run as (delete from workhorse.job_run returning job_id),
			outcome as (
			  insert into workhorse.job_outcome (job_id, state, attempt, started_at, finished_at)
			  select job_id, 'succeeded', 1, now(), now() from run
			)
			update workhorse.job set key_expires_at = now() - interval '1 second'
			where id in (select job_id from run) and key_expires_at > now()
			""";

	private static final String HEADER = """
			| request | warm: database CPU, µs | ratio | on a node that has not seen the key | young: CPU, µs | ratio | on a node that has not seen the key |
			|---|--:|---|---|--:|---|---|
			""";

	private final BenchmarkDatabase database;

	private final Arguments arguments;

	private final HikariDataSource connection;

	private long nextKey;

	ReturningKeys(BenchmarkDatabase database, Arguments arguments) {
		this.database = database;
		this.arguments = arguments;
		this.connection = database.pool(1);
	}

	String table() {
		this.database.truncate();
		this.database.fill(this.arguments.jobs(STORED_JOBS), "ready");
		this.database.jdbc().update(END_JOBS);
		int youngConnections = (int) Math.ceil(YOUNG_CONNECTIONS * this.arguments.scale());
		int warmRequests = (int) Math.ceil(WARM_REQUESTS * this.arguments.scale());
		List<Row> rows = new ArrayList<>();
		for (KeyedCall call : KeyedCall.values()) {
			rows.add(new Row(call, new Series(), new Series()));
		}
		for (int round = 0; round < this.arguments.rounds(); round++) {
			this.database.jdbc().execute("vacuum (analyze)");
			for (Row row : rows) {
				measure(row.call(), row.warm(), 1, WARM_UP_REQUESTS, warmRequests);
				measure(row.call(), row.young(), youngConnections, 1, YOUNG_REQUESTS);
			}
		}
		StringBuilder table = new StringBuilder(HEADER);
		rows.forEach((row) -> table.append(row.against(rows.get(0))));
		return table.toString();
	}

	private void measure(KeyedCall call, Series series, int connections, int uncounted, int counted) {
		Duration seen = Duration.ZERO;
		Duration unseen = Duration.ZERO;
		for (int i = 0; i < connections; i++) {
			Workhorse node = newNode();
			seen = seen.plus(time(call, node, keysFor(call, node, uncounted + counted), uncounted));
			if (call != KeyedCall.IDEMPOTENCY) {
				unseen = unseen.plus(time(call, newNode(), keysFor(call, node, uncounted + counted), uncounted));
			}
		}
		series.seen().add(seen.toNanos() / 1e3 / connections / counted);
		series.unseen().add(unseen.toNanos() / 1e3 / connections / counted);
	}

	private Workhorse newNode() {
		return Workhorse.builder(this.connection).build();
	}

	/**
	 * Return new keys for the yardstick, and otherwise keys whose jobs the given node has
	 * accepted and that have succeeded since.
	 */
	private List<Long> keysFor(KeyedCall call, Workhorse node, int count) {
		List<Long> keys = LongStream.range(this.nextKey, this.nextKey + count).boxed().toList();
		this.nextKey += count;
		if (call != KeyedCall.IDEMPOTENCY) {
			keys.forEach((key) -> call.send(node, key));
			this.database.jdbc().update(END_JOBS);
		}
		return keys;
	}

	/**
	 * Send the requests on a new connection, and return the time of those that count.
	 */
	private Duration time(KeyedCall call, Workhorse node, List<Long> keys, int uncounted) {
		this.connection.getHikariPoolMXBean().softEvictConnections();
		keys.subList(0, uncounted).forEach((key) -> call.send(node, key));
		Supplier<Duration> time = ProcessorTime.ofSessionFromNow(new JdbcTemplate(this.connection));
		keys.subList(uncounted, keys.size()).forEach((key) -> call.send(node, key));
		return time.get();
	}

	/**
	 * The microseconds for a request on one kind of connection, by whether the node has
	 * seen the key.
	 */
	private record Series(Figures seen, Figures unseen) {

		Series() {
			this(new Figures(), new Figures());
		}

		String cellsAgainst(Series newKey) {
			return (this.equals(newKey)) ? this.seen.spread() + " |  | " : "%s | %s | %s".formatted(this.seen.spread(),
					this.seen.against(newKey.seen).ratio(), this.unseen.against(newKey.seen).ratio());
		}

	}

	private record Row(KeyedCall call, Series warm, Series young) {

		String against(Row newKey) {
			return "| %s | %s | %s |%n".formatted(
					(this.equals(newKey)) ? "new " + this.call.title() : this.call.title(),
					this.warm.cellsAgainst(newKey.warm), this.young.cellsAgainst(newKey.young));
		}

	}

}
