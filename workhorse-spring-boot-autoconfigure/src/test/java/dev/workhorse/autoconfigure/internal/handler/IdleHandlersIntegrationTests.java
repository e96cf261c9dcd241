package dev.workhorse.autoconfigure.internal.handler;

import java.util.concurrent.CountDownLatch;

import javax.sql.DataSource;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import io.r2dbc.spi.ConnectionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DelegatingDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests the refusal of handlers without a {@code DataSource}, and follows its advice.
 */
class IdleHandlersIntegrationTests {

	private static final String REFUSAL = "cannot run, because Workhorse found no DataSource";

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final ApplicationContextRunner withR2dbc = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, WorkhorseAutoConfiguration.class,
				IdleHandlersAutoConfiguration.class))
		.withPropertyValues(TestJobStore.properties(database))
		.withBean(ConnectionFactory.class, () -> mock(ConnectionFactory.class));

	private final ApplicationContextRunner withSchedule = this.withR2dbc.withBean("reports", Reports.class);

	@Test
	void everyApplicationGetsTheCheck() {
		assertThat(ImportCandidates.load(AutoConfiguration.class, null))
			.contains(IdleHandlersAutoConfiguration.class.getName());
	}

	@Test
	void scheduleBesideR2dbcIsRefusedUntilADataSourceIsDeclared() {
		assertRefused(this.withSchedule, "[reports]");
		this.withSchedule.withBean(DataSource.class, IdleHandlersIntegrationTests::dataSource).run(this::awaitReport);
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void lateDataSourceIsRefusedUntilItIsOrderedBeforeWorkhorse() {
		assertRefused(this.withSchedule.withConfiguration(AutoConfigurations.of(LateDataSource.class)), "[reports]");
		this.withSchedule.withConfiguration(AutoConfigurations.of(OrderedDataSource.class)).run(this::awaitReport);
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void lazyListenerAndWronglyDeclaredScheduleAreNamed() {
		assertRefused(
				this.withR2dbc.withBean("welcome", Welcome.class)
					.withBean("wrong", ScheduleWithoutHandler.class)
					.withInitializer((context) -> context
						.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor())),
				"[welcome, wrong]");
	}

	@Test
	void applicationThatWantsNoJobsStarts() {
		assertStarts(this.withR2dbc);
		assertStarts(this.withSchedule.withPropertyValues("workhorse.enabled=false"));
		new ApplicationContextRunner().withUserConfiguration(WorkhorseExcluded.class)
			.withBean(Reports.class)
			.run((context) -> assertThat(context).hasSingleBean(IdleHandlersCheck.class));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void onlyAWordForFalseTurnsWorkhorseOff() {
		assertStarts(this.withSchedule.withPropertyValues("workhorse.enabled=off"));
		this.withSchedule.withPropertyValues("workhorse.enabled=yes")
			.run((context) -> assertThat(context).getFailure().hasMessageContaining(REFUSAL));
		this.withSchedule.withPropertyValues("workhorse.enabled=ture")
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("'workhorse.enabled'"));
	}

	private static void assertRefused(ApplicationContextRunner application, String beans) {
		application.run((context) -> assertThat(context).getFailure().hasMessageContaining(beans + " " + REFUSAL));
	}

	private static void assertStarts(ApplicationContextRunner application) {
		application.run((context) -> assertThat(context).hasNotFailed());
	}

	private void awaitReport(ApplicationContext context) {
		Polling.await("a report").until(() -> context.getBean(Reports.class).sent.getCount() == 0);
	}

	// The wrapper keeps a context from closing the shared pool.
	private static DataSource dataSource() {
		return new DelegatingDataSource(database.dataSource());
	}

	static class Reports {

		private final CountDownLatch sent = new CountDownLatch(1);

		@JobHandler("report")
		@Recurring(every = "1s")
		void send() {
			this.sent.countDown();
		}

	}

	record SignedUp(String name) {
	}

	static class Welcome {

		@DurableEventListener
		void greet(SignedUp event) {
		}

	}

	static class ScheduleWithoutHandler {

		@Recurring(every = "1h")
		void run() {
		}

	}

	@AutoConfiguration(after = WorkhorseAutoConfiguration.class)
	static class LateDataSource {

		@Bean
		DataSource lateDataSource() {
			return dataSource();
		}

	}

	@AutoConfiguration(before = WorkhorseAutoConfiguration.class)
	static class OrderedDataSource {

		@Bean
		DataSource orderedDataSource() {
			return dataSource();
		}

	}

	@ImportAutoConfiguration(classes = { WorkhorseAutoConfiguration.class, IdleHandlersAutoConfiguration.class },
			exclude = WorkhorseAutoConfiguration.class)
	static class WorkhorseExcluded {

	}

}
