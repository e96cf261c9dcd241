package dev.workhorse.benchmarks;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.event.DurableEventListener;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring Modulith's listeners and durable ones in one application.
 */
@Tag(Kind.COMPATIBILITY)
class ModulithIntegrationTests {

	private static final List<String> SEEN = new CopyOnWriteArrayList<>();

	@AutoClose
	private static final TestDatabase database = TestDatabase.create("workhorse",
			(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());

	@Test
	void bothKindsOfListenersGetEachEventOnceAndModulithsRegistryKeepsItsOwnOnly() {
		new ApplicationContextRunner().withUserConfiguration(Shop.class)
			.withPropertyValues("spring.datasource.url=" + database.jdbcUrl(),
					"spring.datasource.username=" + database.username(),
					"spring.datasource.password=" + database.password(),
					"spring.modulith.events.jdbc.schema-initialization.enabled=true")
			.run((context) -> {
				TransactionTemplate transaction = new TransactionTemplate(
						context.getBean(PlatformTransactionManager.class));
				transaction.executeWithoutResult((status) -> context.publishEvent(new OrderPaid("A-1")));
				transaction.executeWithoutResult((status) -> {
					context.publishEvent(new OrderPaid("rolled back"));
					status.setRollbackOnly();
				});
				JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
				Polling.await("completed")
					.until(() -> SEEN.size() == 2 && jdbc
						.queryForList("select listener_id from event_publication where completion_date is not null")
						.size() == 1);
				assertThat(SEEN).containsExactlyInAnyOrder("module A-1", "durable A-1");
				assertThat(jdbc.queryForList("select listener_id from event_publication", String.class)).singleElement()
					.asString()
					.contains("Shop.module");
				assertThat(jdbc.queryForList("select type from workhorse.job", String.class))
					.containsExactly("durable");
			});
	}

	record OrderPaid(String id) {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		@ApplicationModuleListener
		void module(OrderPaid event) {
			SEEN.add("module " + event.id());
		}

		@DurableEventListener(id = "durable")
		void durable(OrderPaid event) {
			SEEN.add("durable " + event.id());
		}

	}

}
