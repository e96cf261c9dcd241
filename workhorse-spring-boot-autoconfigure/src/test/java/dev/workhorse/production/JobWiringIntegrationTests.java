package dev.workhorse.production;

import java.util.List;
import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The test that {@code docs/operating/wiring.md} offers to copy.
 * {@link UnjoinedTransactionIntegrationTests} sees it fail.
 */
@Tag(Kind.DOCS)
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.NONE,
		properties = { "spring.flyway.enabled=false", "spring.liquibase.enabled=false" })
@DirtiesContext
class JobWiringIntegrationTests {

	@AutoClose
	private static TestDatabase database;

	@DynamicPropertySource
	static void useOneDatabase(DynamicPropertyRegistry properties) {
		database = TestJobStore.migratedDatabase();
		for (String pool : List.of("app.primary", "app.replica", "app.reports")) {
			properties.add(pool + ".jdbc-url", database::jdbcUrl);
			properties.add(pool + ".username", database::username);
			properties.add(pool + ".password", database::password);
			properties.add(pool + ".minimum-idle", () -> 0);
		}
	}

	// tag::check[]
	@ParameterizedTest
	@ValueSource(strings = { "transactionManager", "billingTransactionManager" })
	void rollbackLeavesNoJob(String manager, ApplicationContext context) {
		UUID job = new TransactionTemplate(context.getBean(manager, PlatformTransactionManager.class))
			.execute((status) -> {
				status.setRollbackOnly();
				return context.getBean(Queue.class).enqueue("wiring.check");
			});
		assertThat(context.getBean(Jobs.class).find(job)).as("the job after a rollback").isEmpty();
	}
	// end::check[]

}
