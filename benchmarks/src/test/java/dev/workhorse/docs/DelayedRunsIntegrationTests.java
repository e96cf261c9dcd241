package dev.workhorse.docs;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The settings that replace Quartz's {@code @DisallowConcurrentExecution} behave as
 * {@link QuartzTests} finds that it does.
 */
@Tag(Kind.COMPATIBILITY)
class DelayedRunsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestDatabase.create("workhorse",
			(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());

	@Test
	void overlapInAQueueForOneJobDelaysRuns() {
		AtomicInteger runs = new AtomicInteger();
		CountDownLatch release = new CountDownLatch(1);
		HandlerDefinition handler = HandlerDefinition.of("tick", Object.class, (payload, job) -> {
			runs.incrementAndGet();
			return release.await(1, TimeUnit.MINUTES);
		}).recurring(Recurrence.cron("* * * * * ?").overlap(true).queue("ticks"));
		Workhorse workhorse = Workhorse.builder(database.dataSource())
			.handler(handler)
			.workOn("ticks", 3)
			.limitTotal("ticks", 1)
			.build();
		workhorse.start();
		try {
			JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());
			Polling.await("two runs behind the first")
				.until(() -> runs.get() > 0 && jdbc.queryForList("select 1 from workhorse.job_run").size() >= 3);
			workhorse.recurringJobs().pause("tick", new Audit("test", "Enough runs"));
			assertThat(runs).hasValue(1);
			release.countDown();
			Polling.await("the delayed runs").until(() -> runs.get() >= 3);
		}
		finally {
			release.countDown();
			workhorse.stop(Duration.ofSeconds(10));
		}
	}

}
