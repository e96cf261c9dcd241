package dev.workhorse.autoconfigure.metrics;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The other gauges do not depend on the query that measures failures.
 */
@Tag(Kind.EXHAUSTIVE)
class UnmeasuredFailuresIntegrationTests extends AbstractIncidentTests {

	private final MeterRegistry registry = new SimpleMeterRegistry();

	private final JobStatisticsPoller poller = new JobStatisticsPoller(this.web, new AllIssues(this.web), this.registry,
			new WorkhorseMetricsProperties(Duration.ofSeconds(1), false));

	@Test
	void pollsGoOnWhileTheQueryHangs() throws SQLException {
		run(1, "send", Behaviour.FAIL, in("mail"));
		try (Connection connection = this.database.dataSource().getConnection();
				Statement statement = connection.createStatement()) {
			connection.setAutoCommit(false);
			statement.execute("lock table workhorse.type_history");
			assertThat(CompletableFuture.runAsync(this.poller::poll)).succeedsWithin(Duration.ofSeconds(30));
			awaitRatioIn("none");
			connection.rollback();
		}
		awaitRatioIn("mail");
	}

	@Test
	void failuresCountAsAnOutageIfTheQueryFails() {
		run(1, "send", Behaviour.FAIL, in("mail"));
		this.jdbc.execute("alter table workhorse.type_history rename to missing");
		try {
			awaitRatioIn("none");
		}
		finally {
			this.jdbc.execute("alter table workhorse.missing rename to type_history");
		}
	}

	private void awaitRatioIn(String queue) {
		Polling.await("the failure ratio in " + queue).until(() -> {
			this.poller.poll();
			return isOne(this.registry.find("workhorse.failure.ratio").tag("queue", queue).gauge()) && isOne(
					this.registry.find("workhorse.issues").tags("kind", "failed", "severity", "error").gauge());
		});
	}

	private static boolean isOne(Gauge gauge) {
		return gauge != null && gauge.value() == 1;
	}

}
