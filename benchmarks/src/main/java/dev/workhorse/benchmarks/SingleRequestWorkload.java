package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import javax.sql.DataSource;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Measures the server time of single requests, and their rate over a slow network.
 */
final class SingleRequestWorkload implements Workload {

	private static final String NEW_KEY = "new key";

	private static final int WAITING_JOBS = 100;

	private long number;

	@Override
	public String name() {
		return "single";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) {
		DataSource connection = database.pool(1);
		Workhorse workhorse = Workhorse.builder(connection).build();
		Long pid = new JdbcTemplate(connection).queryForObject("select pg_backend_pid()", Long.class);
		ProcessHandle backend = ProcessHandle.of(Objects.requireNonNull(pid)).orElseThrow();
		return new Section(serverTimes(workhorse, backend, arguments) + "\n" + farAway(workhorse, database, arguments),
				null);
	}

	private String serverTimes(Workhorse workhorse, ProcessHandle backend, Arguments arguments) {
		Map<String, Runnable> requests = new LinkedHashMap<>();
		requests.put(NEW_KEY, () -> newKey(workhorse));
		requests.put("replacement by dedupe key", () -> workhorse.conductor()
			.invoke(WorkhorseContender.TYPE, nextPayload(), InvokeOptions.dedupeKey(waitingKey())));
		requests.put("replacement by debounce",
				() -> workhorse.queue()
					.enqueue(WorkhorseContender.TYPE, nextPayload(),
							EnqueueOptions.debounce(Debounce.reset(waitingKey(), Duration.ofDays(1)))));
		Map<String, Figures> times = new LinkedHashMap<>();
		WarmUp warmUp = new WarmUp(arguments);
		requests.forEach(
				(name, request) -> warmUp.run(name, () -> 1e6 / serverMicros(backend, request, arguments.jobs(2_000))));
		for (int round = 0; round < arguments.rounds(); round++) {
			requests.forEach((name, request) -> times.computeIfAbsent(name, (key) -> new Figures())
				.add(serverMicros(backend, request, arguments.jobs(2_000))));
		}
		Figures newKey = Objects.requireNonNull(times.get(NEW_KEY));
		StringBuilder table = new StringBuilder("| request | server CPU, µs | against a new key |\n|---|---|---|\n");
		times.forEach((name, time) -> table
			.append("| %s | %s | %s |%n".formatted(name, time.spread(), time.against(newKey).ratio())));
		return table + warmUp.note();
	}

	private static double serverMicros(ProcessHandle backend, Runnable request, int times) {
		Duration before = backend.info().totalCpuDuration().orElseThrow();
		for (int i = 0; i < times; i++) {
			request.run();
		}
		return backend.info().totalCpuDuration().orElseThrow().minus(before).toNanos() / 1e3 / times;
	}

	private String farAway(Workhorse workhorse, BenchmarkDatabase database, Arguments arguments) {
		try (Contender peer = new DbSchedulerContender(database)) {
			RoundTrips.delay(Duration.ofMillis(1));
			return new Comparison(database, arguments, peer::truncate).add(peer.name(), 1, () -> {
				peer.enqueue("new-" + this.number, nextPayload());
				return 1;
			}).add("new key, both 1 ms from the database", 1, () -> newKey(workhorse), peer.name()).run().table();
		}
		finally {
			RoundTrips.delay(Duration.ZERO);
		}
	}

	private int newKey(Workhorse workhorse) {
		workhorse.queue()
			.enqueue(WorkhorseContender.TYPE, nextPayload(), EnqueueOptions.idempotencyKey("new-" + this.number));
		return 1;
	}

	private Payload nextPayload() {
		return Payload.small(++this.number);
	}

	private String waitingKey() {
		return "waiting-" + this.number % WAITING_JOBS;
	}

}
