package dev.workhorse.autoconfigure.internal.handler.ending;

import dev.workhorse.autoconfigure.ExtrasOnRequest;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/**
 * The endings of an attempt that writes with JPA.
 */
@SpringJUnitConfig
@TestPropertySource(properties = ExtrasOnRequest.JPA)
@Tag(Kind.EXHAUSTIVE)
class JpaEndingsIntegrationTests extends AbstractEndingsTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@DynamicPropertySource
	static void connect(DynamicPropertyRegistry properties) {
		prepare(database, properties);
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, HibernateJpaAutoConfiguration.class,
			JdbcTemplateAutoConfiguration.class, TransactionAutoConfiguration.class, WorkhorseAutoConfiguration.class })
	@EntityScan
	@Import(ScriptedHandlers.class)
	static class Application {

		@Bean
		Ledger ledger(EntityManagerFactory factory) {
			EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
			return (name) -> {
				entities.persist(new Entry(name));
				entities.flush();
			};
		}

	}

	@Entity(name = "entry")
	static class Entry {

		@Id
		String name;

		Entry() {
		}

		Entry(String name) {
			this.name = name;
		}

	}

}
