package dev.workhorse.docs;

import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.ExtrasOnRequest;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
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
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The example of the book with jobs in a database of their own, in an application whose
 * entities are in the one of {@code spring.datasource.url}.
 */
@Tag(Kind.DOCS)
class SeveralDatabasesIntegrationTests {

	@AutoClose
	private static final TestDatabase main = TestJobStore.emptyDatabase();

	@AutoClose
	private static final TestDatabase jobs = TestJobStore.emptyDatabase();

	private static ConfigurableApplicationContext context;

	@BeforeAll
	static void start() {
		context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties(TestJobStore.properties(main))
			.properties(ExtrasOnRequest.JPA)
			.properties("jobs.url=" + jobs.jdbcUrl(), "spring.flyway.enabled=false", "spring.liquibase.enabled=false",
					"spring.jpa.hibernate.ddl-auto=update", "spring.data.jpa.repositories.enabled=false",
					"spring.main.banner-mode=off")
			.run();
	}

	@AfterAll
	static void stop() {
		context.close();
	}

	@Test
	void entitiesAndJobsAreWhereTheyBelong() {
		assertThat(new JdbcTemplate(main.dataSource()).queryForObject(
				"select to_regclass('parcel') is not null " + "and to_regnamespace('workhorse') is null",
				Boolean.class))
			.isTrue();
		assertThat(new JdbcTemplate(jobs.dataSource()).queryForObject(
				"select to_regclass('parcel') is null " + "and to_regclass('workhorse.job') is not null",
				Boolean.class))
			.isTrue();
	}

	@Test
	void transactionalHandlerReadsAndWritesEntitiesOfTheOtherDatabase() {
		context.getBean(Parcels.class).store("p1");
		UUID job = context.getBean(Queue.class).enqueue("parcel.deliver", "p1");
		assertThat(TestJobStore.awaitFinished(context, job).errors()).isEmpty();
		assertThat(new JdbcTemplate(main.dataSource()).queryForList("select state from parcel where id = 'p1'",
				String.class))
			.containsExactly("delivered");
	}

	@Test
	void requestJoinsTheTransactionOfTheJobs() {
		assertThatExceptionOfType(IllegalStateException.class)
			.isThrownBy(() -> context.getBean(Parcels.class).sendAndFail("p2"));
		assertThat(new JdbcTemplate(jobs.dataSource())
			.queryForObject("select count(*) from workhorse.job where payload = '\"p2\"'", Integer.class)).isZero();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ JobStoreConfiguration.class, Parcels.class, Deliveries.class })
	static class Application {

	}

	static class Parcels {

		private final EntityManager entities;

		private final Queue queue;

		Parcels(EntityManager entities, Queue queue) {
			this.entities = entities;
			this.queue = queue;
		}

		@Transactional
		void store(String id) {
			this.entities.persist(new Parcel(id));
		}

		@Transactional("jobsTransactionManager")
		void sendAndFail(String id) {
			this.queue.enqueue("parcel.deliver", id);
			throw new IllegalStateException("after the request");
		}

		@Transactional
		void deliver(String id) {
			this.entities.find(Parcel.class, id).state = "delivered";
		}

	}

	static class Deliveries {

		private final EntityManager entities;

		private final Parcels parcels;

		Deliveries(EntityManager entities, Parcels parcels) {
			this.entities = entities;
			this.parcels = parcels;
		}

		@JobHandler(value = "parcel.deliver", transactional = true)
		void deliver(String id) {
			this.entities.find(Parcel.class, id);
			this.parcels.deliver(id);
		}

	}

	@Entity
	@Table(name = "parcel")
	static class Parcel {

		@Id
		String id;

		String state = "sent";

		Parcel() {
		}

		Parcel(String id) {
			this.id = id;
		}

	}

}
