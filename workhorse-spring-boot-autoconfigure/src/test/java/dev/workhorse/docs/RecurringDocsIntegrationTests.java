package dev.workhorse.docs;

import java.time.ZoneId;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs what the page about recurring jobs shows.
 */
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
	void annotatedJobIsPausedAndRunByHand() {
		RecurringJobs recurringJobs = context.getBean(RecurringJobs.class);
		// tag::operate[]
		recurringJobs.pause("invoices.remind", new Audit("ada", "the mail provider is down"));
		recurringJobs.runNow("invoices.remind", new Audit("ada", "try a single run"));
		recurringJobs.resume("invoices.remind");
		// end::operate[]
		Polling.await("a reminder").until(() -> !context.getBean(Reminders.Mails.class).sent.isEmpty());
		Jobs jobs = context.getBean(Jobs.class);
		Polling.await("the first run").until(() -> jobs.countFinished().getOrDefault(JobState.SUCCEEDED, 0L) >= 1);
		recurringJobs.runNow("invoices.remind", new Audit("ada", "once more"));
		Polling.await("the second run").until(() -> jobs.countFinished().getOrDefault(JobState.SUCCEEDED, 0L) >= 2);
		assertThat(context.getBean(Reminders.Mails.class).sent).hasSize(1);
		assertThat(recurringJobs.find("carts.clean-up").orElseThrow().nextTimes()).hasSize(3);
	}

	@Test
	void jobRecursForACustomer() {
		RecurringJobs recurringJobs = context.getBean(RecurringJobs.class);
		Customer customer = new Customer(4711, ZoneId.of("America/New_York"));
		// tag::put[]
		recurringJobs.put("report-" + customer.id(), "reports.send", new SendReport(customer.id()),
				Recurrence.cron("0 0 7 1 * *").zone(customer.zone()).tags("reports"));
		// end::put[]
		assertThat(recurringJobs.find("report-4711").orElseThrow().nextTimes())
			.allSatisfy((time) -> assertThat(time.atZone(customer.zone()).getHour()).isEqualTo(7));
	}

	record Customer(long id, ZoneId zone) {

	}

	record SendReport(long customer) {

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Reminders.class, Reminders.Invoices.class, Reminders.Mails.class })
	static class Application {

	}

}
