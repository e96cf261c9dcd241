package dev.workhorse.autoconfigure;

import dev.workhorse.handler.JobHandler;
import dev.workhorse.internal.release.Release;
import dev.workhorse.internal.schema.JobSchema;
import dev.workhorse.testsupport.TestDatabase;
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
 * How much an application logs that starts and finds its schema up to date.
 */
@ExtendWith(OutputCaptureExtension.class)
class QuietStartIntegrationTests {

	@Test
	void startThatChangesNothingNamesTheVersionsAndTheQueues(CapturedOutput output) {
		try (TestDatabase database = TestJobStore.migratedDatabase()) {
			int before = output.getAll().length();
			new SpringApplicationBuilder(Shop.class).web(WebApplicationType.NONE)
				.properties(TestJobStore.properties(database))
				.properties("spring.flyway.enabled=false", "spring.liquibase.enabled=false",
						"spring.main.banner-mode=off", "spring.main.log-startup-info=false",
						"logging.level.liquibase=info")
				.run()
				.close();
			assertThat(output.getAll().substring(before).lines()).filteredOn((line) -> line.contains("INFO"))
				.satisfiesExactly(
						(line) -> assertThat(line).endsWith("Starting Workhorse %s with schema version %d"
							.formatted(Release.VERSION, JobSchema.VERSION)),
						(line) -> assertThat(line).contains("Working on queues"));
		}
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		@JobHandler("quiet")
		void quiet() {
		}

	}

}
