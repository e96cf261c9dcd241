package dev.workhorse.boot3;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.boot3.shop.Shipping;
import dev.workhorse.boot3.shop.Shipping.Shipment;
import dev.workhorse.boot3.shop.Shop;
import dev.workhorse.operations.Jobs;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.CrashTest;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.health.HealthContributorRegistry;
import org.springframework.boot.actuate.health.NamedContributor;
import org.springframework.boot.test.autoconfigure.jdbc.JdbcTest;
import org.springframework.boot.test.autoconfigure.web.servlet.WebMvcTest;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Uses the test starter on Spring Boot 3.5 and JUnit 5.
 */
class TestStarterIntegrationTests {

	private static final TestDatabase database = TestDatabase.create("shipments",
			(dataSource) -> new JdbcTemplate(dataSource).execute("create table shipment (number text primary key)"));

	@AfterAll
	static void dropDatabase() {
		database.close();
	}

	@Nested
	@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.NONE,
			properties = "management.health.workhorse.enabled=false")
	@ContextConfiguration(classes = Shop.class, initializers = Database.class)
	@DirtiesContext
	class WholeApplication {

		@Test
		void testerMovesTheClockAndRunsJobs(@Autowired Queue queue, @Autowired JobTester jobs,
				@Autowired JdbcTemplate jdbc) {
			queue.enqueue("ship", new Shipment("A-1"), EnqueueOptions.defaults().delay(Duration.ofDays(2)));
			assertThat(jobs).hasEnqueued("ship").withPayload(new Shipment("A-1")).dueIn(Duration.ofDays(2)).once();
			assertThat(jobs.runDue()).isZero();
			assertThat(jobs.advance(Duration.ofDays(2))).isOne();
			assertThat(jdbc.queryForList("select number from shipment", String.class)).contains("A-1");
		}

		@Test
		void healthIndicatorCanBeTurnedOff(@Autowired HealthContributorRegistry indicators) {
			assertThat(indicators).extracting(NamedContributor::getName).contains("db").doesNotContain("workhorse");
		}

	}

	@Nested
	@JdbcTest
	@AutoConfigureWorkhorse
	@Import(Shipping.class)
	@ContextConfiguration(classes = Shop.class, initializers = Database.class)
	@DirtiesContext
	class JdbcSlice {

		@Test
		void sliceKeepsPostgresAndRunsJobsInItsTransaction(@Autowired Queue queue, @Autowired JobTester jobs,
				@Autowired JdbcTemplate jdbc) {
			queue.enqueue("ship", new Shipment("B-1"));
			assertThat(jobs.runDue()).isOne();
			assertThat(jdbc.queryForList("select number from shipment", String.class)).contains("B-1");
		}

		@CrashTest
		void crashTestRollsBackAndRunsTheJobAgain(@Autowired Queue queue, @Autowired JobTester jobs,
				@Autowired Jobs operations, @Autowired JdbcTemplate jdbc, TestInfo run) {
			UUID job = queue.enqueue("pack", new Shipment("C-1"));
			jobs.advance(Duration.ofDays(1));
			assertThat(jdbc.queryForList("select number from shipment", String.class)).contains("C-1");
			assertThat(operations.find(job).orElseThrow().attempt())
				.isEqualTo((run.getDisplayName().equals("no crash")) ? 1 : 2);
		}

	}

	@Nested
	@WebMvcTest(KeyController.class)
	@ContextConfiguration(classes = KeyController.class)
	class WebSlice {

		@Test
		void sliceResolvesTheKey(@Autowired MockMvcTester mvc) {
			assertThat(mvc.post().uri("/keyed").header("Idempotency-Key", "k")).hasStatusOk();
			assertThat(mvc.post().uri("/keyed")).hasStatus(HttpStatus.BAD_REQUEST)
				.bodyText()
				.contains("Idempotency-Key is missing");
		}

	}

	@RestController
	static class KeyController {

		@PostMapping("/keyed")
		String mode(Idempotency key) {
			return key.mode().name();
		}

	}

	static class Database implements ApplicationContextInitializer<ConfigurableApplicationContext> {

		@Override
		public void initialize(ConfigurableApplicationContext context) {
			TestPropertyValues.of("spring.datasource.url=" + database.jdbcUrl()).applyTo(context);
		}

	}

}
