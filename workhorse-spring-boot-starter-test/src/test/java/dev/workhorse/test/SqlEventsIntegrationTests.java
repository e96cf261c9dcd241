package dev.workhorse.test;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import javax.sql.DataSource;

import dev.workhorse.handler.JobHandler;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The application's SQL calls {@code emit} in the schema of production, and a test has
 * another one.
 */
@ExtendWith(OutputCaptureExtension.class)
class SqlEventsIntegrationTests {

	private static final String CALLER = """
			create schema jobs;
			create function jobs.caller() returns uuid language plpgsql
			as $$ begin return workhorse.emit('awaited', '1', require_subscriber => false); end $$""";

	@AutoClose
	private static final TestDatabase database = TestDatabase.create("empty", (dataSource) -> {
	});

	private final JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());

	private final List<TestContext> contexts = new ArrayList<>();

	@AfterEach
	void cleanUp() {
		closeContexts();
		this.jdbc.execute("drop schema if exists workhorse, jobs cascade");
	}

	@Test
	void eventReachesTheContextOfTheCurrentTest() {
		JobTester first = begin(Plain.class);
		JobTester second = begin(Unresolved.class);
		emit("workhorse");
		assertThat(List.of(first.runDue(), second.runDue())).containsExactly(0, 1);
		begin(Plain.class);
		emit("workhorse");
		assertThat(List.of(first.runDue(), second.runDue())).containsExactly(1, 0);
		closeContexts();
		assertThat(schemas()).containsExactly("public");
	}

	@Test
	void schemaOfTheApplicationIsUsedAndStays() {
		this.jdbc.execute("create schema jobs");
		JobTester jobs = begin(Renamed.class);
		emit("jobs");
		assertThat(jobs.runDue()).isOne();
		closeContexts();
		assertThat(schemas()).containsExactlyInAnyOrder("public", "jobs");
	}

	@Test
	void applicationWithoutSubscribersGetsNoSchema() {
		begin(WithoutSubscriber.class);
		assertThat(schemas()).doesNotContain("workhorse");
	}

	@Test
	void functionMayEmitAnEventThatNobodySubscribesTo() {
		this.jdbc.execute(CALLER);
		begin(WithoutSubscriber.class);
		assertThat(this.jdbc.queryForObject("select jobs.caller()", UUID.class)).isNotNull();
	}

	@Test
	void runnerMayEmitBeforeTheFirstTest() {
		assertThat(begin(WithRunner.class)).isNotNull();
	}

	@Test
	void realStoreIsNamedIfAFunctionEmitsIntoIt(CapturedOutput output) {
		Workhorse.builder(database.dataSource()).build().prepareSchema();
		begin(Plain.class);
		assertThat(output).doesNotContain("has a real job store");
		this.jdbc.execute(CALLER);
		begin(Plain.class);
		begin(Plain.class);
		assertThat(output).containsOnlyOnce("has a real job store");
	}

	@Test
	void realStoreTakesTheFunctionOverAndKeepsIt() {
		begin(Plain.class);
		Workhorse.builder(database.dataSource()).build().prepareSchema();
		begin(Plain.class);
		closeContexts();
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> emit("workhorse"))
			.withMessageContaining("no handler subscribes");
	}

	@Test
	void eventReachesTheTestOnceTheFunctionOfAMigrationIsDropped() {
		Workhorse.builder(database.dataSource()).build().prepareSchema();
		this.jdbc.execute("drop function workhorse.emit");
		JobTester jobs = begin(Plain.class);
		emit("workhorse");
		assertThat(jobs.runDue()).isOne();
	}

	private JobTester begin(Class<?> testClass) {
		TestContext context = new TestContextManager(testClass).getTestContext();
		JobTester tester = context.getApplicationContext().getBean(JobTester.class);
		new EmptyJobStoreListener().beforeTestMethod(context);
		this.contexts.add(context);
		return tester;
	}

	private void closeContexts() {
		this.contexts.forEach((context) -> context.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE));
	}

	private void emit(String schema) {
		this.jdbc.execute("select " + schema + ".emit('paid', '1')");
	}

	private List<String> schemas() {
		return this.jdbc.queryForList("select nspname from pg_namespace where nspname !~ '^(pg_|information_schema)'",
				String.class);
	}

	@SpringBootTest(classes = Subscriber.class)
	@AutoConfigureWorkhorse
	static class Plain {

	}

	@SpringBootTest(classes = Subscriber.class, properties = "workhorse.schema.name=${ONLY_IN_PRODUCTION}")
	@AutoConfigureWorkhorse
	static class Unresolved {

	}

	@SpringBootTest(classes = Subscriber.class, properties = "workhorse.schema.name=jobs")
	@AutoConfigureWorkhorse
	static class Renamed {

	}

	@SpringBootTest(classes = Database.class)
	@AutoConfigureWorkhorse
	static class WithoutSubscriber {

	}

	@SpringBootTest(classes = { Subscriber.class, Runner.class })
	@AutoConfigureWorkhorse
	static class WithRunner {

	}

	@Configuration(proxyBeanMethods = false)
	static class Runner {

		@Bean
		ApplicationRunner emitAtStart(DataSource dataSource) {
			return (arguments) -> new JdbcTemplate(dataSource).execute("select workhorse.emit('paid', '1')");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Database {

		@Bean
		DataSource dataSource() {
			return new DelegatingDataSource(database.dataSource());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@Import(Database.class)
	static class Subscriber {

		@JobHandler(value = "send-receipt", event = "paid")
		void send(Integer order) {
		}

	}

}
