package dev.workhorse.internal.worker.pause;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A provider is down for ten minutes of database time, and one of three nodes is killed
 * during its probe. Nobody touches anything: the test only moves the clock.
 */
@Tag(Kind.PROCESS)
class ProviderOutageIntegrationTests {

	private static final int JOBS = TestSize.of(500, 10_000);

	private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

	private static final Instant END = START.plus(Duration.ofMinutes(10));

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	@AutoClose
	private final Provider provider = new Provider();

	ProviderOutageIntegrationTests() throws IOException {
	}

	@Test
	void everyJobIsDoneOnceAfterFewCalls() {
		try (ChildJvm child = ChildJvm.of(MailWorker.class)
			.jvmArgs("-Xmx128m")
			.args(database.database().jdbcUrl(), this.provider.address())
			.start()) {
			for (String name : List.of("a", "b")) {
				this.nodes.start((node) -> MailWorker.configure(node, name, this.provider.address())
					.pollInterval(Duration.ofMillis(250)));
			}
			child.awaitLine("working");
			enqueue();
			passOutage(child);
			assertThat(child.isAlive()).as("killed during a probe").isFalse();
		}
		this.provider.back = true;
		database.clock().thaw();
		Polling.await("all jobs").until(() -> database.count("job_run") == 0);
		Map<String, Object> outcomes = database.jdbc()
			.queryForMap(
					"select count(*) filter (where state = 'succeeded') as succeeded, max(attempt) as attempts from workhorse.job_outcome");
		System.out.printf("%d jobs, %d calls during the outage: %s%n", JOBS, this.provider.refused.get(), outcomes);
		assertThat(outcomes).containsEntry("succeeded", (long) JOBS);
		assertThat(this.provider.refused.get()).isBetween(10, 99);
		assertThat(this.provider.sent).hasSize(JOBS).doesNotHaveDuplicates();
		assertThat(database.jobs().pauses()).isEmpty();
	}

	private void enqueue() {
		EnqueueOptions options = EnqueueOptions.defaults().queue(MailWorker.QUEUE);
		database.transaction().executeWithoutResult((status) -> {
			for (int first = 0; first < JOBS; first += 500) {
				database.queue()
					.enqueueAll(IntStream.range(first, first + 500)
						.mapToObj((mail) -> new EnqueueRequest(MailWorker.QUEUE, mail, options))
						.toList());
			}
		});
	}

	/**
	 * Move the clock from probe to probe. It moves only while no live node runs a job,
	 * whose lease would expire.
	 */
	private void passOutage(ChildJvm child) {
		while (database.clock().now().isBefore(END)) {
			Polling.await("the next probe").until(() -> this.provider.isHoldingProbe() || nextProbe().isPresent());
			if (this.provider.isHoldingProbe()) {
				child.kill9();
				this.provider.killed.countDown();
				database.clock().advance(Duration.ofSeconds(31));
			}
			else {
				Instant next = nextProbe().orElseThrow();
				this.provider.probing = true;
				this.provider.back = !next.isBefore(END);
				database.clock().freezeAt(next);
			}
		}
	}

	private Optional<Instant> nextProbe() {
		return database.jdbc()
			.queryForList(
					"""
							select probe_at
							from workhorse.queue_control
							where probe_at > workhorse.clock() and not exists (select from workhorse.job_run where state = 'running')
							""",
					OffsetDateTime.class)
			.stream()
			.findFirst()
			.map(OffsetDateTime::toInstant);
	}

	/**
	 * Goes down after a tenth of the jobs, and leaves the first probe of the child
	 * unanswered.
	 */
	private static final class Provider implements AutoCloseable {

		private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
				100);

		private final ExecutorService threads = Executors.newCachedThreadPool();

		private final Collection<String> sent = new ConcurrentLinkedQueue<>();

		private final AtomicInteger calls = new AtomicInteger();

		private final AtomicInteger refused = new AtomicInteger();

		private final CountDownLatch killed = new CountDownLatch(1);

		private volatile boolean probing;

		private volatile boolean holding;

		private volatile boolean back;

		Provider() throws IOException {
			this.server.setExecutor(this.threads);
			this.server.createContext("/", this::answer);
			this.server.start();
		}

		String address() {
			return "http://localhost:" + this.server.getAddress().getPort();
		}

		boolean isHoldingProbe() {
			return this.holding && this.killed.getCount() > 0;
		}

		private void answer(HttpExchange call) throws IOException {
			boolean up = this.calls.incrementAndGet() <= JOBS / 10 || this.back;
			if (up) {
				this.sent.add(call.getRequestURI().getQuery());
			}
			else {
				this.refused.incrementAndGet();
				if (this.probing && call.getRequestURI().getPath().endsWith(MailWorker.CHILD)) {
					this.holding = true;
					Polling.await("the kill").until(() -> this.killed.getCount() == 0);
				}
			}
			call.sendResponseHeaders((up) ? 204 : 503, -1);
			call.close();
		}

		@Override
		public void close() {
			this.server.stop(0);
			this.threads.shutdownNow();
		}

	}

}
