package dev.workhorse.autoconfigure.metrics;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import org.springframework.boot.health.contributor.HealthIndicator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The health details and the meters share a node's read of the issues.
 */
class SharedIssuesIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void metersAndHealthShowWhatTheOtherHasRead() {
		TestJobStore.application(database)
			.withBean(MeterRegistry.class, SimpleMeterRegistry::new)
			.withBean(Mails.class)
			.withPropertyValues("workhorse.metrics.interval=1h")
			.run((context) -> {
				AllIssues issues = context.getBean(AllIssues.class);
				HealthIndicator health = context.getBean("workhorseHealthContributor", HealthIndicator.class);
				MeterRegistry registry = context.getBean(MeterRegistry.class);
				Polling.await("the first read").until(() -> registry.find("workhorse.nodes").gauge() != null);
				Polling.await("working")
					.until(() -> Internals.of(context.getBean(Workhorse.class)).workerStatus().working());

				context.getBean(Queue.class).enqueue("first", 1);
				Polling.await("the first check's own read")
					.until(() -> health.health().getDetails().get("issueCount").equals(1));

				context.getBean(Queue.class).enqueue("second", 1);
				JobStatisticsPoller poller = context.getBean(JobStatisticsPoller.class);
				poller.stop();
				poller.start();
				Polling.await("the gauge").until(() -> registry.find("workhorse.issues").gauge() != null);
				assertThat(registry.get("workhorse.issues").gauge().value()).isEqualTo(1);

				issues.readAndCache();
				assertThat(health.health().getDetails()).containsEntry("issueCount", 2);
			});
	}

	static class Mails {

		@JobHandler("mail")
		void send() {
		}

	}

}
