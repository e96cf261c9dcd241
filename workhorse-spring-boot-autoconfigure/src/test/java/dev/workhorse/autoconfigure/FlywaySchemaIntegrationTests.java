package dev.workhorse.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.SchemaSql;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The application's Flyway creates the schema, as {@code docs/operating/flyway.md} says.
 */
class FlywaySchemaIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestJobStore.emptyDatabase();

	@Test
	void jobRunsInASchemaOfFlywayWithoutLiquibase(@TempDir Path migrations) throws IOException {
		Files.writeString(migrations.resolve("V1__workhorse.sql"),
				"create schema workhorse;\n" + SchemaSql.create("workhorse"));
		TestJobStore.application(this.database)
			.withConfiguration(AutoConfigurations.of(FlywayAutoConfiguration.class))
			.withClassLoader(new FilteredClassLoader("liquibase"))
			.withPropertyValues("spring.flyway.locations=filesystem:" + migrations, "workhorse.schema.mode=validate")
			.withBean(Greeter.class)
			.run((context) -> {
				assertThat(context).hasNotFailed();
				assertThat(TestJobStore.awaitFinished(context, context.getBean(Queue.class).enqueue("greet")).state())
					.isEqualTo(JobState.SUCCEEDED);
			});
	}

	static class Greeter {

		@JobHandler("greet")
		void greet() {
		}

	}

}
