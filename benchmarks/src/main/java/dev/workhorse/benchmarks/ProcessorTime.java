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
	 * Start to measure the processes of one server. A session that ends meanwhile is left
	 * out, so that its earlier time is not subtracted.
	 */
	static Supplier<Duration> ofServerFromNow(ProcessHandle postmaster) {
		Map<ProcessHandle, Duration> before = postmaster.children()
			.collect(Collectors.toMap(Function.identity(), ProcessorTime::of));
		return () -> postmaster.children()
			.map((process) -> of(process).minus(before.getOrDefault(process, Duration.ZERO)))
			.filter((spent) -> !spent.isNegative())
			.reduce(Duration.ZERO, Duration::plus);
	}

	private static Duration of(ProcessHandle process) {
		return process.info().totalCpuDuration().orElse(Duration.ZERO);
	}

	private static Duration of(Stream<ProcessHandle> processes, Predicate<String> command) {
		return processes.map(ProcessHandle::info)
			.filter((process) -> process.command().filter(command).isPresent())
			.flatMap((process) -> process.totalCpuDuration().stream())
			.reduce(Duration.ZERO, Duration::plus);
	}

}
