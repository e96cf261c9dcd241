package dev.workhorse.autoconfigure;

import java.util.List;

import dev.workhorse.JobType;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.internal.release.Release;
import dev.workhorse.internal.schema.JobSchema;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How much an application logs at its start.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag(Kind.EXHAUSTIVE)
class QuietStartIntegrationTests {

	@Test
	void startThatChangesNothingNamesTheVersionsAndTheQueues(CapturedOutput output) {
		try (TestDatabase database = TestJobStore.migratedDatabase()) {
			assertThat(start(database, output)).filteredOn((line) -> line.contains("INFO"))
				.satisfiesExactly(
						(line) -> assertThat(line).endsWith("Starting Workhorse %s with schema version %d"
							.formatted(Release.VERSION, JobSchema.VERSION)),
						(line) -> assertThat(line).contains("Working on queues"));
		}
	}

	@Test
	void firstStartAddsOneLineAboutTheSchema(CapturedOutput output) {
		try (TestDatabase database = TestJobStore.emptyDatabase()) {
			assertThat(start(database, output)).satisfiesExactly(
					(line) -> assertThat(line)
						.endsWith("Creating schema 'workhorse' with version " + JobSchema.VERSION),
					(line) -> assertThat(line).contains("Starting Workhorse"),
					(line) -> assertThat(line).contains("Working on queues"));
		}
	}

	@Test
	@Tag(Kind.PROCESS)
	void liquibaseOfTheApplicationStillLogs(CapturedOutput output) {
		try (TestDatabase database = TestJobStore.emptyDatabase()) {
			assertThat(start(database, output, "spring.liquibase.enabled=true",
					"spring.liquibase.change-log=classpath:dev/workhorse/autoconfigure/quiet-start.sql"))
				.anyMatch((line) -> line.contains("ChangeSet") && line.contains("::orders::shop"))
				.noneMatch((line) -> line.contains("::workhorse"));
		}
	}

	@Test
	void typeInItsOwnQueueWithTheDefaultPoolIsNotWarnedOf(CapturedOutput output) {
		try (TestDatabase database = TestJobStore.migratedDatabase()) {
			assertThat(start(database, output, "spring.datasource.hikari.maximum-pool-size=10"))
				.anyMatch((line) -> line.contains("Working on queues") && line.contains("mail"))
				.allMatch((line) -> line.contains("INFO"));
		}
	}

	private static List<String> start(TestDatabase database, CapturedOutput output, String... properties) {
		int before = output.getAll().length();
		new SpringApplicationBuilder(Shop.class).web(WebApplicationType.NONE)
			.properties(TestJobStore.properties(database))
			.properties(ExtrasOnRequest.ALL)
			.properties("spring.flyway.enabled=false", "spring.liquibase.enabled=false", "spring.main.banner-mode=off",
					"spring.main.log-startup-info=false", "logging.level.liquibase=info")
			// the package of this test also has the entities of other tests
			.properties("spring.jpa.properties.hibernate.type.json_format_mapper=jackson3")
			.properties(properties)
			.run()
			.close();
		return output.getAll().substring(before).lines().toList();
	}

	@JobType(value = "quiet", queue = "mail")
	record Mail(String address) {
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		@JobHandler
		void quiet(Mail mail) {
		}

	}

}
