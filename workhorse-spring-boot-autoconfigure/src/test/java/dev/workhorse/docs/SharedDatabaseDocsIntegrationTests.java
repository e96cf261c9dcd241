package dev.workhorse.docs;

import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.recurring.RecurringJob;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the pages on sharing a database with another service, with a cleaner of test
 * tables, and with an application that has removed Workhorse.
 */
@Tag(Kind.SCHEMA)
class SharedDatabaseDocsIntegrationTests {

	private static final String COUNT_OBJECTS = """
			select (select count(*) from pg_class where relpersistence = 'p') + (select count(*) from pg_proc)
			  + (select count(*) from pg_type) + (select count(*) from pg_trigger)""";

	@AutoClose
	private final TestDatabase database = TestJobStore.emptyDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	private final ApplicationContextRunner shopService = TestJobStore.application(this.database).withBean(Shop.class);

	private final ApplicationContextRunner billingService = TestJobStore.application(this.database)
		.withBean(Billing.class);

	@Test
	void servicesWithTheirOwnSchemasShareNoKeyOrSchedule() {
		this.shopService.withPropertyValues("workhorse.schema.name=shop_jobs")
			.run((shop) -> this.billingService.withPropertyValues("workhorse.schema.name=billing_jobs")
				.run((billing) -> {
					assertThat(run(shop, "cleanup")).isEqualTo("\"shop\"");
					assertThat(run(billing, "cleanup")).isEqualTo("\"billing\"");
					assertThat(schedules(shop)).singleElement().asString().contains("0 0 3 1 1 *");
					assertThat(schedules(billing)).singleElement().asString().contains("0 0 4 1 1 *");
				}));
	}

	@Test
	void servicesInOneSchemaShareJobsKeysAndSchedules() {
		this.shopService.run((shop) -> this.billingService.run((billing) -> {
			assertThat(run(shop, "billing.charge")).isEqualTo("\"charged\"");
			assertThat(enqueue(billing, "billing.charge")).isEqualTo(enqueue(shop, "billing.charge"));
			assertThat(schedules(shop)).singleElement().asString().contains("0 0 4 1 1 *");
		}));
	}

	@Test
	void applicationWorksAndRestartsAfterACleanerThatSparesTheNamedTables() {
		String section = section("docs/testing.md", "### Clean tables without the test starter");
		List<String> spared = Pattern.compile("(?m)^\\| (`.*?) \\|")
			.matcher(section)
			.results()
			.flatMap((row) -> Pattern.compile(", ").splitAsStream(row.group(1).replace("`", "")))
			.toList();
		this.shopService.run((shop) -> {
			assertThat(tables()).containsAll(spared);
			UUID before = enqueue(shop, "cleanup");
			TestJobStore.awaitFinished(shop, before);
			tables().stream()
				.filter((table) -> !spared.contains(table))
				.forEach((table) -> this.jdbc.execute("delete from workhorse." + table));
			assertThat(enqueue(shop, "cleanup")).isNotEqualTo(before);
			assertThat(run(shop, "cleanup")).isEqualTo("\"shop\"");
			assertThat(schedules(shop)).hasSize(1);
		});
		this.shopService.run((shop) -> assertThat(run(shop, "cleanup")).isEqualTo("\"shop\""));
		this.jdbc.execute("delete from workhorse.key_secret");
		this.shopService.run((shop) -> assertThat(shop).getFailure().hasStackTraceContaining("has lost the secret"));
	}

	@Test
	void removalListsUnfinishedJobsAndLeavesNothingBehind() {
		this.jdbc.execute("create table invoice (id bigint primary key)");
		Long before = this.jdbc.queryForObject(COUNT_OBJECTS, Long.class);
		String[] blocks = section("docs/operating/configuration.md", "## Remove Workhorse").split("```(sql)?", -1);
		this.shopService.run((shop) -> {
			enqueue(shop, "unhandled");
			assertThat(this.jdbc.queryForMap(blocks[1])).containsEntry("type", "unhandled").containsEntry("count", 1L);
		});
		this.jdbc.execute(blocks[3]);
		assertThat(this.jdbc.queryForObject(COUNT_OBJECTS, Long.class)).isEqualTo(before);
	}

	private List<String> tables() {
		return this.jdbc.queryForList("select tablename from pg_tables where schemaname = 'workhorse'", String.class);
	}

	private static String section(String page, String heading) {
		return Book.read(Book.root().resolve(page)).split(heading, 2)[1].split("\n## ", 2)[0];
	}

	private static UUID enqueue(BeanFactory service, String type) {
		return service.getBean(Queue.class).enqueue(type, 1, EnqueueOptions.idempotencyKey("order-1"));
	}

	private static String run(BeanFactory service, String type) {
		return TestJobStore.awaitFinished(service, enqueue(service, type)).result();
	}

	private static List<RecurringJob> schedules(BeanFactory service) {
		return service.getBean(RecurringJobs.class).list(null, 10).items();
	}

	static class Shop {

		@JobHandler("cleanup")
		@Recurring(cron = "0 0 3 1 1 *")
		String cleanUp() {
			return "shop";
		}

	}

	static class Billing {

		@JobHandler("cleanup")
		@Recurring(cron = "0 0 4 1 1 *")
		String cleanUp() {
			return "billing";
		}

		@JobHandler("billing.charge")
		String charge() {
			return "charged";
		}

	}

}
