package dev.workhorse.docs;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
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
 * Runs what the page about events shows.
 */
class EventsDocsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private static ConfigurableApplicationContext context;

	@BeforeAll
	static void start() {
		context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run("--spring.datasource.url=" + database.jdbcUrl(), "--spring.flyway.enabled=false",
					"--spring.liquibase.enabled=false", "--spring.main.banner-mode=off",
					"--workhorse.worker.queues.default.concurrency=2", "--workhorse.worker.queues.stock.concurrency=2");
	}

	@AfterAll
	static void stop() {
		context.close();
	}

	@Test
	void eachSubscriberThatWantsTheEventGetsAJob() {
		OrderEvents.Checkout checkout = context.getBean(OrderEvents.Checkout.class);
		UUID dutch = checkout.paid(order("A-1", "NL"));
		checkout.paid(order("A-2", "DE"));
		assertThat(checkout.paid(order("A-1", "NL"))).isEqualTo(dutch);
		List<String> sent = context.getBean(OrderEvents.Mails.class).sent;
		Polling.await("three jobs done").until(() -> sent.size() == 3);
		assertThat(sent).anyMatch((mail) -> mail.startsWith("Order A-1 was paid at "))
			.anyMatch((mail) -> mail.startsWith("Order A-2 was paid at "))
			.contains("Please reserve A-1");

		JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
		// as retention does after a day
		jdbc.update("delete from workhorse.event");
		assertThat(checkout.paid(order("A-1", "NL"))).isNotEqualTo(dutch);
		Polling.await("the jobs of the late repeat")
			.until(() -> context.getBean(Jobs.class).countFinished().getOrDefault(JobState.SUCCEEDED, 0L) == 5);
		assertThat(sent).hasSize(3);
	}

	@Test
	void subscriptionIsDeclaredWithoutSpringAndEnded() {
		HandlerDefinition handler = HandlerDefinition
			.of("reserve-stock", OrderEvents.PaidOrder.class, (order, job) -> null)
			.subscribedTo(Subscription.to("order.shipped").where("/digital", "false").payloadFields("id"));
		Workhorse node = Workhorse.builder(database.dataSource()).handler(handler).workerEnabled(false).build();
		node.start();
		node.stop(Duration.ZERO);
		Jobs jobs = context.getBean(Jobs.class);
		// tag::end[]
		boolean ended = jobs.endSubscription("order.shipped", "reserve-stock",
				new Audit("ada", "the shop ships nothing now"));
		// end::end[]
		assertThat(ended).isTrue();
	}

	private static OrderEvents.Order order(String id, String country) {
		return new OrderEvents.Order(id, new OrderEvents.Shipping(country), false);
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ OrderEvents.Checkout.class, OrderEvents.Receipts.class, OrderEvents.Stock.class,
			OrderEvents.Mails.class })
	static class Application {

	}

}
