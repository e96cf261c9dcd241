package dev.workhorse.benchmarks;

import java.net.URI;
import java.util.List;

import dev.workhorse.testsupport.ChildJvm;

/**
 * Runs the {@link IncidentApplication} in a JVM with a heap of 256 MB, which ends at the
 * first {@code OutOfMemoryError}.
 */
final class IncidentNode implements AutoCloseable {

	private static final int SHOWN_LINES = 100;

	private final ChildJvm jvm;

	private final URI endpoint;

	private IncidentNode(IncidentStore store, String... settings) {
		// In tests, Spring Modulith is on the class path and would configure itself.
		this.jvm = ChildJvm.of(IncidentApplication.class)
			.without("spring-modulith")
			.jvmArgs("-Xmx256m", "-XX:+ExitOnOutOfMemoryError")
			.args("--spring.datasource.url=" + store.url(), "--spring.main.banner-mode=off",
					"--server.address=127.0.0.1", "--server.port=0",
					"--management.endpoints.web.exposure.include=workhorse",
					"--management.endpoint.workhorse.access=unrestricted",
					"--management.endpoint.workhorse.anonymous-access=accept")
			.args(settings)
			.start();
		String port = this.jvm.awaitLine(IncidentApplication.LISTENING).replace(IncidentApplication.LISTENING, "");
		this.endpoint = URI.create("http://127.0.0.1:" + port + "/actuator/workhorse/");
	}

	static IncidentNode withDefaults(IncidentStore store) {
		return new IncidentNode(store);
	}

	/**
	 * Start a node that neither runs jobs nor watches the store, so that the database
	 * works only for its requests.
	 */
	static IncidentNode forRequestsOnly(IncidentStore store) {
		return new IncidentNode(store, "--" + IncidentApplication.MANUAL + "=true", "--workhorse.metrics.interval=0");
	}

	URI endpoint() {
		return this.endpoint;
	}

	List<String> output() {
		return this.jvm.lines();
	}

	/**
	 * Kill the node, and fail if it had ended, run out of memory or run a job twice.
	 */
	@Override
	public void close() {
		boolean ended = !this.jvm.isAlive();
		this.jvm.close();
		List<String> lines = output();
		List<String> faults = lines.stream()
			.filter((line) -> line.contains("OutOfMemoryError") || line.startsWith(IncidentApplication.RAN_TWICE))
			.limit(SHOWN_LINES)
			.toList();
		if (ended || !faults.isEmpty()) {
			List<String> last = lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size());
			throw new IllegalStateException("The node failed: " + faults + "\n" + String.join("\n", last));
		}
	}

}
