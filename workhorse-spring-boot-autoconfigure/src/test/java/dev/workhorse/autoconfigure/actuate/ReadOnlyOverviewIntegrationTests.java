package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.internal.operations.attention.NextStep;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The overview of a user who may not act.
 */
@Tag(Kind.BROWSER)
class ReadOnlyOverviewIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(Shop.class,
			"management.endpoint.workhorse.access=read-only");

	@Test
	void rowWhoseStepIsAnActionLeadsToItsJobs() throws Exception {
		EnqueueOptions options = EnqueueOptions.defaults()
			.concurrencyKey("acme")
			.retryPolicy(RetryPolicy.fixed(Duration.ofHours(1)));
		for (int i = 0; i < 10; i++) {
			page.bean(Queue.class).enqueue("webhook", i, options);
		}
		IssueEntries rows = new IssueEntries(page);
		rows.read("retrying", NextStep.FAILING_KEY);
		assertThat(rows.button()).isEqualTo("View");
		rows.choose("View");
		page.browser().awaitText("10 jobs found.");
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Shop {

		@JobHandler("webhook")
		void deliver(int number) {
			throw new IllegalStateException("401 Unauthorized");
		}

	}

}
