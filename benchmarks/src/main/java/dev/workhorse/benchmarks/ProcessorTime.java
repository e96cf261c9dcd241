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
 * How long processes have been on a processor.
 */
final class ProcessorTime {

	private static final Duration CLOCK_TICK = Duration.ofMillis(10);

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
	 * Start to measure a server over minutes, in which autovacuum's workers come and go.
	 * Only Linux tells the time of those that have ended, and only in clock ticks.
	 */
	static Supplier<Duration> ofServerAndEndedProcessesFromNow(JdbcTemplate server) {
		ProcessHandle postmaster = session(server).parent().orElseThrow();
		Supplier<Duration> total = () -> postmaster.children()
			.map(ProcessorTime::of)
			.reduce(ofEndedChildren(postmaster), Duration::plus);
		Duration before = total.get();
		return () -> total.get().minus(before);
	}

	private static Duration ofEndedChildren(ProcessHandle parent) {
		try {
			String stat = Files.readString(Path.of("/proc", Long.toString(parent.pid()), "stat"));
			// after the command's name, cutime and cstime are the 14th and 15th field
			String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
			return CLOCK_TICK.multipliedBy(Long.parseLong(fields[13]) + Long.parseLong(fields[14]));
		}
		catch (IOException ex) {
			return Duration.ZERO;
		}
	}

	/**
	 * Start to measure the process that serves the one connection of a pool.
	 */
	static Supplier<Duration> ofSessionFromNow(JdbcTemplate connection) {
		ProcessHandle session = session(connection);
		Duration before = of(session);
		return () -> of(session).minus(before);
	}

	static Duration ofProcess(long pid) {
		return ProcessHandle.of(pid).map(ProcessorTime::of).orElse(Duration.ZERO);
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
