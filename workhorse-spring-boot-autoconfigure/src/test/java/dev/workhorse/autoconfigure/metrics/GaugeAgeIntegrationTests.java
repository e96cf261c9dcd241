package dev.workhorse.autoconfigure.metrics;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Checks that a reused look does not make the gauges older than their interval.
 */
class GaugeAgeIntegrationTests {

	private static final Audit ADA = new Audit("ada", "maintenance");

	private static final Duration INTERVAL = Duration.ofSeconds(30);

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final Workhorse node = Workhorse.builder(this.database.dataSource()).build();

	private final MeterRegistry registry = new SimpleMeterRegistry();

	private final JobStatisticsPoller poller = new JobStatisticsPoller(this.node, new AllIssues(this.node),
			this.registry, new WorkhorseMetricsProperties(INTERVAL, false));

	@AfterEach
	void stopPolling() {
		this.poller.stop();
	}

	@Test
	void lookOfAnotherNodeIsReplacedBeforeTheNextPoll() {
		DatabaseClock clock = DatabaseClock.install(this.database.dataSource());
		clock.freezeAt(Instant.parse("2030-01-01T00:00:00Z"));
		Workhorse other = Workhorse.builder(this.database.dataSource()).build();
		IntStream.range(0, 20).forEach((queue) -> other.jobs().pause("queue-" + queue, ADA));
		// A node shares from its second look on.
		Stream.of(this.node, other, other).forEach((each) -> new AllIssues(each).readAndCache());
		other.jobs().pause("one-more", ADA);
		NodeClock.advance(INTERVAL);
		clock.advance(Duration.ofSeconds(26));

		this.poller.start();
		Polling.await("the other node's look").until(() -> countPausedQueues() == 20);
		clock.advance(Duration.ofSeconds(4));

		Polling.await("a new look").atMost(INTERVAL.minusSeconds(5)).until(() -> countPausedQueues() == 21);
	}

	private int countPausedQueues() {
		return this.registry.find("workhorse.paused").gauges().size();
	}

}
