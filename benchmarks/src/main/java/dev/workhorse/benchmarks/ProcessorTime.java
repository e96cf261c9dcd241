package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How long processes have been on a processor. Those that have ended are not counted.
 */
final class ProcessorTime {

	private ProcessorTime() {
	}

	/**
	 * The JVMs that this one has started.
	 */
	static Duration ofNodes() {
		return of(ProcessHandle.current().children(), (command) -> command.endsWith("java"));
	}

	/**
	 * The processes of PostgreSQL.
	 */
	static Duration ofServer() {
		return ofServer(ProcessHandle.allProcesses());
	}

	/**
	 * Start to measure the server. A session that ends meanwhile is left out, so that its
	 * earlier time is not subtracted.
	 */
	static Supplier<Duration> ofServerFromNow() {
		Map<ProcessHandle, Duration> before = ProcessHandle.allProcesses()
			.collect(Collectors.toMap(Function.identity(), (process) -> ofServer(Stream.of(process))));
		return () -> before.entrySet()
			.stream()
			.filter((process) -> process.getKey().isAlive())
			.map((process) -> process.getValue().negated())
			.reduce(ofServer(), Duration::plus);
	}

	private static Duration ofServer(Stream<ProcessHandle> processes) {
		return of(processes, (command) -> command.contains("postgres"));
	}

	private static Duration of(Stream<ProcessHandle> processes, Predicate<String> command) {
		return processes.map(ProcessHandle::info)
			.filter((process) -> process.command().filter(command).isPresent())
			.flatMap((process) -> process.totalCpuDuration().stream())
			.reduce(Duration.ZERO, Duration::plus);
	}

}
