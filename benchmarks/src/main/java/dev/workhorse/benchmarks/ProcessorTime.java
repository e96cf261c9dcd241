package dev.workhorse.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * How long processes have been on a processor. Those that have ended are not counted.
 */
final class ProcessorTime {

	private ProcessorTime() {
	}

	/**
	 * Start to measure the processes of one server. A session that ends meanwhile is left
	 * out, so that its earlier time is not subtracted.
	 */
	static Supplier<Duration> ofServerFromNow(JdbcTemplate server) {
		ProcessHandle postmaster = session(server).parent().orElseThrow();
		Map<ProcessHandle, Duration> before = postmaster.children()
			.collect(Collectors.toMap(Function.identity(), ProcessorTime::of));
		return () -> postmaster.children()
			.map((process) -> of(process).minus(before.getOrDefault(process, Duration.ZERO)))
			.filter((spent) -> !spent.isNegative())
			.reduce(Duration.ZERO, Duration::plus);
	}

	/**
	 * Start to measure the process that serves the one connection of a pool.
	 */
	static Supplier<Duration> ofSessionFromNow(JdbcTemplate connection) {
		ProcessHandle session = session(connection);
		Duration before = of(session);
		return () -> of(session).minus(before);
	}

	private static ProcessHandle session(JdbcTemplate jdbc) {
		Long pid = jdbc.queryForObject("select pg_backend_pid()", Long.class);
		return ProcessHandle.of(Objects.requireNonNull(pid)).orElseThrow();
	}

	/**
	 * Linux counts nanoseconds for each thread, and a server process has only one.
	 * Elsewhere, the time comes in clock ticks.
	 */
	private static Duration of(ProcessHandle process) {
		try {
			String counters = Files.readString(Path.of("/proc", Long.toString(process.pid()), "schedstat"));
			long nanos = Long.parseLong(counters.substring(0, counters.indexOf(' ')));
			return (nanos > 0) ? Duration.ofNanos(nanos) : inTicks(process);
		}
		catch (IOException ex) {
			return inTicks(process);
		}
	}

	private static Duration inTicks(ProcessHandle process) {
		return process.info().totalCpuDuration().orElse(Duration.ZERO);
	}

}
