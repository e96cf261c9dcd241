package dev.workhorse.test;

import java.util.List;

import dev.workhorse.Queue;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Contexts on one database do not disturb each other.
 */
@Tag(Kind.EXHAUSTIVE)
class OwnSchemaIntegrationTests {

	private final JdbcTemplate jdbc = new JdbcTemplate(BuildDatabase.DATABASE.dataSource());

	@Test
	void everyContextHasASchemaThatGoesWithIt() {
		TestContext one = new TestContextManager(One.class).getTestContext();
		TestContext other = new TestContextManager(Other.class).getTestContext();
		TestContext again = new TestContextManager(OneAgain.class).getTestContext();
		one.getApplicationContext().getBean(Queue.class).enqueue("note.add", "one");
		assertThat(other.getApplicationContext().getBean(JobTester.class)).hasEnqueuedNothing();
		assertThat(again.getApplicationContext()).isSameAs(one.getApplicationContext());
		String schema = schema(one);
		assertThat(schemas()).contains(schema, schema(other));
		assertThat(this.jdbc.queryForObject("select " + schema + ".schema_version()", Integer.class)).isEqualTo(
				Internals.of(one.getApplicationContext().getBean(Workhorse.class)).workerStatus().schemaVersion());
		one.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
		assertThat(schemas()).doesNotContain(schema).contains(schema(other));
		assertThat(schema(again)).isNotEqualTo(schema);
		again.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
		other.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
	}

	@Test
	void contextThatWasPausedForAnotherRunsJobsAgain() throws Exception {
		TestContextManager one = new TestContextManager(One.class);
		one.getTestContext().getApplicationContext();
		one.afterTestClass();
		TestContext other = new TestContextManager(Other.class).getTestContext();
		assertThat(other.getApplicationContext().getBean(JobTester.class).runDue()).isZero();
		TestContext again = new TestContextManager(OneAgain.class).getTestContext();
		again.getApplicationContext().getBean(Queue.class).enqueue("note.missing");
		assertThat(again.getApplicationContext().getBean(JobTester.class).runDue()).isZero();
		again.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
		other.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
	}

	@Test
	void schemaOfATestThatWasKilledIsDroppedTheNextDay() {
		this.jdbc.execute("create schema workhorse_test_old");
		this.jdbc.execute("comment on schema workhorse_test_old is '2020-01-01T00:00:00Z'");
		this.jdbc.execute("create schema workhorse_test_foreign");
		TestContext context = new TestContextManager(Other.class).getTestContext();
		assertThat(((ConfigurableApplicationContext) context.getApplicationContext()).isActive()).isTrue();
		assertThat(schemas()).doesNotContain("workhorse_test_old").contains("workhorse_test_foreign");
		context.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
		this.jdbc.execute("drop schema workhorse_test_foreign");
	}

	private static String schema(TestContext context) {
		return context.getApplicationContext().getEnvironment().getRequiredProperty("workhorse.schema.name");
	}

	private List<String> schemas() {
		return this.jdbc.queryForList("select nspname from pg_namespace", String.class);
	}

	@SpringBootTest(classes = Shop.class, properties = "context=one")
	static class One {

	}

	@SpringBootTest(classes = Shop.class, properties = "context=one")
	static class OneAgain {

	}

	@SpringBootTest(classes = Shop.class, properties = "context=other")
	static class Other {

	}

}
