package dev.workhorse.test;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import javax.sql.DataSource;

import dev.workhorse.handler.JobHandler;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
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

	private static final String FORWARD = "workhorse.test.emit-schema=workhorse";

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
		JobTester second = begin(Other.class);
		emit("workhorse");
		assertThat(List.of(first.runDue(), second.runDue())).containsExactly(0, 1);
		begin(Plain.class);
		emit("workhorse");
		assertThat(List.of(first.runDue(), second.runDue())).containsExactly(1, 0);
		closeContexts();
		assertThat(schemas()).containsExactly("public");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void schemaOfTheApplicationIsUsedAndStays() {
		this.jdbc.execute("create schema jobs");
		JobTester jobs = begin(Renamed.class);
		emit("jobs");
		assertThat(jobs.runDue()).isOne();
		closeContexts();
		assertThat(schemas()).containsExactlyInAnyOrder("public", "jobs");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void testWithoutThePropertyMayCreateTheSchemaOfProductionItself() {
		begin(WithoutProperty.class);
		assertThat(schemas()).doesNotContain("workhorse");
		this.jdbc.execute("create schema workhorse");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void sqlMayEmitAnEventThatNobodySubscribesTo() {
		begin(WithoutSubscriber.class);
		assertThat(this.jdbc.queryForObject("select workhorse.emit('awaited', '1', require_subscriber => false)",
				UUID.class))
			.isNotNull();
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void triggerEmitsIfAMigrationCreatesTheSchema() {
		JobTester jobs = begin(WithMigration.class);
		this.jdbc.execute("insert into workhorse.orders values (1)");
		assertThat(jobs.runDue()).isOne();
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void runnerMayEmitBeforeTheFirstTest() {
		assertThat(begin(WithRunner.class)).isNotNull();
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void realStoreIsNamedOnce(CapturedOutput output) {
		Workhorse.builder(database.dataSource()).build().prepareSchema();
		begin(WithoutProperty.class);
		assertThat(output).doesNotContain("has a real job store");
		begin(Plain.class);
		begin(Plain.class);
		assertThat(output).containsOnlyOnce("has a real job store");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void realStoreTakesTheFunctionOverAndKeepsIt() {
		begin(Plain.class);
		Workhorse.builder(database.dataSource()).build().prepareSchema();
		begin(Plain.class);
		closeContexts();
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> emit("workhorse"))
			.withMessageContaining("no handler subscribes");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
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
	static class WithoutProperty {

	}

	@SpringBootTest(classes = Subscriber.class, properties = FORWARD)
	@AutoConfigureWorkhorse
	static class Plain {

	}

	@SpringBootTest(classes = Subscriber.class, properties = { FORWARD, "spring.application.name=other" })
	@AutoConfigureWorkhorse
	static class Other {

	}

	@SpringBootTest(classes = Subscriber.class, properties = "workhorse.test.emit-schema=jobs")
	@AutoConfigureWorkhorse
	static class Renamed {

	}

	@SpringBootTest(classes = Database.class, properties = FORWARD)
	@AutoConfigureWorkhorse
	static class WithoutSubscriber {

	}

	@SpringBootTest(classes = { Subscriber.class, Runner.class }, properties = FORWARD)
	@AutoConfigureWorkhorse
	static class WithRunner {

	}

	@SpringBootTest(classes = { Subscriber.class, Migration.class }, properties = FORWARD)
	@AutoConfigureWorkhorse
	static class WithMigration {

	}

	@Configuration(proxyBeanMethods = false)
	static class Migration {

		@Bean
		@DependsOnDatabaseInitialization
		InitializingBean migrate(DataSource dataSource) {
			return () -> new JdbcTemplate(dataSource).execute(
					"""
							create schema workhorse;
							create table workhorse.orders (id integer);
							create function workhorse.paid() returns trigger language plpgsql
							as $$ begin perform workhorse.emit('paid', to_jsonb(new.id)); return null; end $$;
							create trigger paid after insert on workhorse.orders for each row execute function workhorse.paid()""");
		}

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
