package dev.workhorse.autoconfigure.internal.event;

import java.util.List;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EarlyEvents}.
 */
class EarlyEventsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());

	private final ApplicationContextRunner application = TestJobStore.application(database)
		.withPropertyValues("workhorse.worker.enabled=false");

	@BeforeEach
	void forget() {
		this.jdbc.execute("truncate workhorse.job, workhorse.job_run, workhorse.job_outcome, workhorse.declaration");
	}

	@Test
	void eventFromAnInitMethodJoinsItsTransaction() {
		assertThat(jobsOf(this.application.withBean(Importer.class).withBean(Index.class))).containsExactly("kept");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void beanMayListenForItsOwnEvent() {
		assertThat(jobsOf(this.application.withBean(OwnListener.class))).containsExactly("own");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void listenerOfAnUnknownClassFailsTheStartUntilItsClassIsDeclared() {
		ApplicationContextRunner importing = this.application.withUserConfiguration(Importer.class);
		importing.withUserConfiguration(ByInterface.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("'index' missed", "Imported", "as the return type"));
		assertThat(jobsOf(importing.withUserConfiguration(ByClass.class))).containsExactly("kept");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void beanThatWorkhorseNeedsMayPublishEarlyOnlyWhatNobodyListensFor() {
		assertThat(jobsOf(this.application.withBean(EarlyObserver.class))).isEmpty();
		this.application.withBean(EarlyObserver.class)
			.withBean(Index.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("'index' missed", "Workhorse needs", "SmartInitializingSingleton"));
		assertThat(jobsOf(this.application.withBean(LateObserver.class).withBean(Index.class))).containsExactly("late");
		this.application.withBean(EarlyObserver.class)
			.run((withoutTheBean) -> assertThat(withoutTheBean).getFailure().hasMessageContaining("'index' missed"));
	}

	private List<String> jobsOf(ApplicationContextRunner node) {
		node.run((context) -> assertThat(context).hasNotFailed());
		return this.jdbc.queryForList("select payload ->> 'name' from workhorse.job", String.class);
	}

	record Imported(String name) {
	}

	interface Search {

	}

	static class Index implements Search {

		@DurableEventListener(id = "index")
		void add(Imported event) {
		}

	}

	static class ByInterface {

		@Bean
		Search search() {
			return new Index();
		}

	}

	static class ByClass {

		@Bean
		Index search() {
			return new Index();
		}

	}

	record Importer(ApplicationEventPublisher events, TransactionTemplate transaction) implements InitializingBean {

		@Override
		public void afterPropertiesSet() {
			this.transaction.executeWithoutResult((status) -> {
				this.events.publishEvent(new Imported("rolled back"));
				status.setRollbackOnly();
			});
			this.transaction.executeWithoutResult((status) -> this.events.publishEvent(new Imported("kept")));
		}

	}

	static class OwnListener extends Index {

		OwnListener(ApplicationEventPublisher events) {
			events.publishEvent(new Imported("own"));
		}

	}

	record EarlyObserver(ApplicationEventPublisher events) implements WorkhorseListener, InitializingBean {

		@Override
		public void afterPropertiesSet() {
			this.events.publishEvent(new Imported("early"));
		}

	}

	record LateObserver(ApplicationEventPublisher events) implements WorkhorseListener, SmartInitializingSingleton {

		@Override
		public void afterSingletonsInstantiated() {
			this.events.publishEvent(new Imported("late"));
		}

	}

}
