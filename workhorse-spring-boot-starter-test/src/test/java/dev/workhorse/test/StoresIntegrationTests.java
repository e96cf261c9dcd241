package dev.workhorse.test;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(classes = StoresIntegrationTests.Application.class, properties = "workhorse.test.emit-schema=workhorse")
@AutoConfigureWorkhorse(strict = true)
class StoresIntegrationTests {

	private static final ThreadLocal<String> tenant = new ThreadLocal<>();

	@Autowired
	private JobTester jobs;

	@Autowired
	private Workhorse workhorse;

	@AfterEach
	void clearTenant() {
		tenant.remove();
	}

	@RepeatedTest(2)
	void storesBeginEmptyAndRunAloneOrTogether() {
		for (String store : List.of("acme", "globex")) {
			tenant.set(store);
			this.workhorse.queue().enqueue("greet", store, EnqueueOptions.idempotencyKey("once"));
			enqueueForTomorrow();
		}
		assertThat(this.jobs.runDue()).isOne();
		assertThat(this.jobs.toString()).contains("globex").doesNotContain("acme");
		tenant.remove();
		assertThat(this.jobs.advance(Duration.ofDays(1))).isEqualTo(3);
	}

	@Test
	void eachStoreHoldsAKeyWhileItsOwnJobIsUnfinished() {
		tenant.set("acme");
		UUID acme = greetWhileUnfinished();
		tenant.set("globex");
		UUID globex = greetWhileUnfinished();
		assertThat(greetWhileUnfinished()).isEqualTo(globex).isNotEqualTo(acme);
		assertThat(this.jobs.runDue()).isOne();
		assertThat(greetWhileUnfinished()).isNotEqualTo(globex);
		assertThat(this.jobs.runDue()).isOne();
		tenant.set("acme");
		assertThat(greetWhileUnfinished()).isEqualTo(acme);
	}

	private UUID greetWhileUnfinished() {
		return this.workhorse.queue().enqueue("greet", tenant.get(), EnqueueOptions.whileUnfinished("greeting"));
	}

	@Test
	void jobsRunInTheTransactionOfTheTenant(@Autowired PlatformTransactionManager manager) {
		tenant.set("globex");
		Instant start = this.jobs.now();
		new TransactionTemplate(manager).executeWithoutResult((status) -> {
			enqueueForTomorrow();
			assertThat(this.jobs.advance(Duration.ofDays(1))).isOne();
			assertThat(this.jobs.now()).isEqualTo(start.plus(Duration.ofDays(1)));
			status.setRollbackOnly();
		});
		assertThat(this.jobs.toString()).doesNotContain("greet");
	}

	@ParameterizedTest
	@ValueSource(strings = { "acme", "globex" })
	void effectIsStoredInTheTransactionOfTheTest(String store, @Autowired PlatformTransactionManager manager) {
		tenant.set(store);
		new TransactionTemplate(manager).executeWithoutResult((status) -> {
			UUID job = this.workhorse.queue().enqueue("charge");
			assertThat(this.jobs.runDue()).isOne();
			assertThat(this.workhorse.jobs().find(job).orElseThrow().result()).contains(store);
			status.setRollbackOnly();
		});
	}

	@ParameterizedTest
	@CsvSource({ "acme, acme", "globex, workhorse" })
	void eventFromSqlRunsInItsStore(String store, String schema, @Autowired DataSource dataSource) {
		tenant.set(store);
		new JdbcTemplate(dataSource).queryForList("select " + schema + ".emit('arrived', to_jsonb(?))", store);
		assertThat(this.jobs.runDue()).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "acme", "globex" })
	void applicationEventGetsOneJobInItsStore(String store, @Autowired ApplicationEventPublisher events) {
		events.publishEvent("An event without a listener needs no tenant");
		tenant.set(store);
		events.publishEvent(new Arrived(store));
		assertThat(this.jobs.runDue()).isOne();
	}

	@CrashTest
	void effectsSurviveACrashInEachStore() {
		List<String> stores = List.of("acme", "globex");
		List<UUID> charges = stores.stream()
			.map((store) -> this.workhorse.inStore(store, () -> this.workhorse.queue().enqueue("charge")))
			.toList();
		assertThat(this.jobs.runDue()).isEqualTo(2);
		for (String store : stores) {
			tenant.set(store);
			assertThat(this.workhorse.jobs().find(charges.get(stores.indexOf(store))).orElseThrow().result())
				.contains(store);
		}
	}

	private void enqueueForTomorrow() {
		this.workhorse.queue().enqueue("greet", tenant.get(), EnqueueOptions.defaults().delay(Duration.ofDays(1)));
	}

	record Arrived(String sender) {
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(DataSourceTransactionManagerAutoConfiguration.class)
	static class Application implements JobStores, DisposableBean {

		private final TestDatabase globex = TestDatabase.create("empty", (dataSource) -> {
		});

		@Bean
		DataSource dataSource() {
			return new DelegatingDataSource() {

				@Override
				public DataSource getTargetDataSource() {
					return (("globex".equals(tenant.get())) ? Application.this.globex : BuildDatabase.DATABASE)
						.dataSource();
				}

			};
		}

		@JobHandler(value = "charge", transactional = true)
		String charge(JobContext job) {
			return job.effect("charge", String.class, tenant::get);
		}

		@JobHandler(value = "greet", event = "arrived")
		void greet(String sender) {
			assertThat(tenant.get()).isEqualTo(sender);
		}

		@DurableEventListener(id = "welcome")
		void welcome(Arrived arrived) {
			assertThat(tenant.get()).isEqualTo(arrived.sender());
		}

		@Override
		public Collection<JobStore> all() {
			return List.of(JobStore.named("acme").inSchema("acme"),
					JobStore.named("globex").inDatabase(this.globex.dataSource()));
		}

		@Override
		public String current() {
			return tenant.get();
		}

		@Override
		public <T> T callIn(String store, Callable<T> work) throws Exception {
			String previous = tenant.get();
			tenant.set(store);
			try {
				return work.call();
			}
			finally {
				tenant.set(previous);
			}
		}

		@Override
		public void destroy() {
			this.globex.close();
		}

	}

}
