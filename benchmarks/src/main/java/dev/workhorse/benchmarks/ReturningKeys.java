package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Measures the database's CPU time for a request whose key comes back after its job has
 * succeeded. Each sample is compared with new idempotency keys that are sent next to it,
 * because the speed of a machine changes within seconds.
 */
final class ReturningKeys {

	private static final int STORED_JOBS = 50_000;

	private static final int SAMPLES_PER_ROUND = 3;

	/** After 15 requests, the driver and the server have cached their plans. */
	private static final Requests WARM = new Requests(15, 100);

	/** The first request of a connection loads the catalog. */
	private static final Requests YOUNG = new Requests(1, 9);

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
			| key that comes back | connection | database CPU, µs | ratio | on a node that has not seen the key |
			|---|---|--:|---|---|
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
		this.database.settle();
		return HEADER + rows(WARM, "warm") + rows(YOUNG, "young");
	}

	private String rows(Requests requests, String title) {
		Map<KeyedCall, Samples> samples = new EnumMap<>(KeyedCall.class);
		double times = Math.ceil(this.arguments.rounds() * SAMPLES_PER_ROUND * this.arguments.scale());
		for (int time = 0; time < times; time++) {
			for (KeyedCall call : KeyedCall.values()) {
				if (call != KeyedCall.IDEMPOTENCY) {
					addSample(call, requests, samples.computeIfAbsent(call, (none) -> new Samples()));
				}
			}
		}
		StringBuilder rows = new StringBuilder();
		samples.forEach((call, of) -> rows.append("| %s | %s | %s | %s | %s |%n".formatted(call.title(), title,
				of.seen().spread(), of.seen().against(of.newKey()).ratio(), of.unseen().against(of.newKey()).ratio())));
		return rows.toString();
	}

	private void addSample(KeyedCall call, Requests requests, Samples samples) {
		Workhorse node = newNode();
		List<Long> seen = newKeys(requests);
		List<Long> unseen = newKeys(requests);
		seen.forEach((key) -> call.send(node, key));
		unseen.forEach((key) -> call.send(node, key));
		this.database.jdbc().update(END_JOBS);
		samples.seen().add(micros(call, node, seen, requests));
		samples.newKey().add(micros(KeyedCall.IDEMPOTENCY, node, newKeys(requests), requests));
		samples.unseen().add(micros(call, newNode(), unseen, requests));
	}

	private Workhorse newNode() {
		return Workhorse.builder(this.connection).build();
	}

	private List<Long> newKeys(Requests requests) {
		long first = this.nextKey;
		this.nextKey += requests.uncounted() + requests.counted();
		return LongStream.range(first, this.nextKey).boxed().toList();
	}

	/**
	 * Send the requests on a new connection, and return the time for each that counts.
	 */
	private double micros(KeyedCall call, Workhorse node, List<Long> keys, Requests requests) {
		this.connection.getHikariPoolMXBean().softEvictConnections();
		keys.subList(0, requests.uncounted()).forEach((key) -> call.send(node, key));
		Supplier<Duration> time = ProcessorTime.ofSessionFromNow(new JdbcTemplate(this.connection));
		keys.subList(requests.uncounted(), keys.size()).forEach((key) -> call.send(node, key));
		return time.get().toNanos() / 1e3 / requests.counted();
	}

	private record Requests(int uncounted, int counted) {
	}

	private record Samples(Figures newKey, Figures seen, Figures unseen) {

		Samples() {
			this(new Figures(), new Figures(), new Figures());
		}

	}

}
