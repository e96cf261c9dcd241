package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.recurring.RecurringJob;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs what the page about recurring jobs shows.
 */
@Tag(Kind.DOCS)
class RecurringDocsIntegrationTests {

	private static TestDatabase database;

	private static ConfigurableApplicationContext context;

	@BeforeAll
	static void start() {
		database = TestDatabase.create("docs", (dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());
		context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run("--spring.datasource.url=" + database.jdbcUrl(), "--spring.flyway.enabled=false",
					"--spring.liquibase.enabled=false", "--spring.main.banner-mode=off");
	}

	@AfterAll
	static void stop() {
		context.close();
		database.close();
	}

	@Test
	void jobRecursForACustomer() {
		RecurringJobs recurringJobs = context.getBean(RecurringJobs.class);
		Customer customer = new Customer(4711, ZoneId.of("America/New_York"), Instant.now());
		// tag::put[]
		recurringJobs.put("report-" + customer.id(), "reports.send", new SendReport(customer.id()),
				Recurrence.cron("0 0 7 1 * *").zone(customer.zone()).tags("reports"));
		// end::put[]
		assertThat(recurringJobs.find("report-4711").orElseThrow().nextTimes())
			.allSatisfy((time) -> assertThat(time.atZone(customer.zone()).getHour()).isEqualTo(7));
	}

	@Test
	void fixedDelayRunsAtOnceUnlessItHasAnInitialDelay() {
		RecurringJobs recurringJobs = context.getBean(RecurringJobs.class);
		UUID job = awaitSuccess("inbox.fetch", null);
		Instant end = context.getBean(Jobs.class).find(job).orElseThrow().finishedAt();
		assertThat(context.getBean(Inbox.class).fetched).isNotEmpty();
		assertThat(recurringJobs.find("inbox.fetch").orElseThrow().nextTimes()).containsExactly(end.plusSeconds(30));
		RecurringJob archive = recurringJobs.find("inbox.archive").orElseThrow();
		assertThat(archive.lastJob()).isNull();
		assertThat(archive.nextTimes().get(0)).isBetween(Instant.now(), Instant.now().plusSeconds(300));
	}

	@Test
	void tipsStartWhenTheCustomerJoinsHoweverOftenTheyArePut() {
		RecurringJobs recurringJobs = context.getBean(RecurringJobs.class);
		Instant joinedAt = Instant.now().truncatedTo(ChronoUnit.MILLIS);
		Customer customer = new Customer(4712, ZoneId.of("UTC"), joinedAt);
		for (int call = 0; call < 2; call++) {
			// tag::lifetime[]
			recurringJobs.put("tips-" + customer.id(), "tips.send", new SendTip(customer.id()),
					Recurrence.every(Duration.ofDays(5))
						.from(customer.joinedAt())
						.until(customer.joinedAt().plus(Duration.ofDays(30))));
			// end::lifetime[]
			RecurringJob tips = Polling.await("the first tip")
				.until(() -> recurringJobs.find("tips-4712").orElseThrow(), (job) -> job.lastJob() != null);
			assertThat(tips.lastJob().planned()).isEqualTo(joinedAt);
			assertThat(tips.nextTimes()).startsWith(joinedAt.plus(Duration.ofDays(5)));
		}
	}

	@Test
	void scheduleBesideAnotherDeploymentNeedsAPodOfItsOwn() throws Exception {
		try (TestDatabase shared = TestJobStore.migratedDatabase()) {
			JdbcTemplate jdbc = new JdbcTemplate(shared.dataSource());
			String makeDue = "update workhorse.recurring_job set next_at = now() - interval '5 minutes'";
			Workhorse neighbour = Workhorse.builder(shared.dataSource())
				.handler(HandlerDefinition.of("other", String.class, (payload, job) -> null))
				.build();
			Callable<Map<String, Instant>> trigger = () -> Internals.of(neighbour)
				.jobs()
				.statistics(Duration.ZERO)
				.oldestReady();
			neighbour.start();
			try {
				TestJobStore.application(shared).withBean(YearlyReport.class).run((pod) -> {
					assertThat(pod).hasNotFailed();
					Polling.await("the schedule").until(() -> jdbc.update(makeDue) == 1);
					Polling.await("its run")
						.until(() -> neighbour.recurringJobs().find("yearly").orElseThrow().lastJob(),
								(job) -> job != null && job.state() == JobState.SUCCEEDED);
				});
				// as if the pod had been gone for an hour
				jdbc.update(makeDue + ", declared_until = now() - interval '1 hour'");
				assertThat(trigger.call()).isEmpty();
			}
			finally {
				neighbour.stop(Duration.ZERO);
			}
			Polling.await("the trigger, without any worker").until(trigger, (due) -> due.containsKey("default"));
		}
	}

	private static UUID awaitSuccess(String name, UUID earlier) {
		return Polling.await("a run of " + name)
			.until(() -> context.getBean(RecurringJobs.class).find(name).orElseThrow().lastJob(),
					(job) -> job != null && job.state() == JobState.SUCCEEDED && !job.id().equals(earlier))
			.id();
	}

	static class YearlyReport {

		@JobHandler("yearly")
		@Recurring(cron = "@yearly")
		void send() {
		}

	}

	record SendTip(long customer) {

	}

	record Customer(long id, ZoneId zone, Instant joinedAt) {

	}

	record SendReport(long customer) {

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Inbox.class)
	static class Application {

	}

}
