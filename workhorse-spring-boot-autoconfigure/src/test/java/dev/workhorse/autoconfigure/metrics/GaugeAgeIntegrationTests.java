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
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Checks that sharing looks does not make the gauges older than their interval.
 */
@Tag(Kind.EXHAUSTIVE)
class GaugeAgeIntegrationTests {

	private static final Audit ADA = new Audit("ada", "maintenance");

	private static final Duration INTERVAL = Duration.ofSeconds(30);

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final Workhorse node = Workhorse.builder(this.database.dataSource()).build();

	private final MeterRegistry registry = new SimpleMeterRegistry();

	private JobStatisticsPoller poller;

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

		startPolling(INTERVAL);
		Polling.await("the other node's look").until(() -> countPausedQueues() == 20);
		clock.advance(Duration.ofSeconds(4));

		Polling.await("a new look").atMost(INTERVAL.minusSeconds(5)).until(() -> countPausedQueues() == 21);
	}

	@Test
	void waitForANodeThatDiedWhileItLookedDelaysNoLaterLook() {
		JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());
		DatabaseClock clock = DatabaseClock.install(this.database.dataSource());
		clock.freezeAt(Instant.parse("2030-01-01T00:00:00Z"));
		IntStream.range(0, 20).forEach((queue) -> this.node.jobs().pause("queue-" + queue, ADA));
		new AllIssues(this.node).readAndCache();
		NodeClock.advance(INTERVAL);
		jdbc.update("""
				insert into workhorse.shared_look (begun_at, name, role)
				values (workhorse.clock(), 'issues', current_user)""");

		startPolling(Duration.ofSeconds(6));

		Polling.await("the end of the wait").until(() -> countPausedQueues() == 20);
		this.node.jobs().pause("one-more", ADA);
		clock.advance(Duration.ofSeconds(6));
		// If the five seconds of waiting counted as load, the next look would come in 50.
		Polling.await("a new look").atMost(Duration.ofSeconds(40)).until(() -> countPausedQueues() == 21);
	}

	private void startPolling(Duration interval) {
		this.poller = new JobStatisticsPoller(this.node, new AllIssues(this.node), this.registry,
				new WorkhorseMetricsProperties(interval, false));
		this.poller.start();
	}

	private int countPausedQueues() {
		return this.registry.find("workhorse.paused").gauges().size();
	}

}
