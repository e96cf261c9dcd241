package dev.workhorse.autoconfigure;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.SchemaSql;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.ReleasedFiles;
import dev.workhorse.testsupport.TestDatabase;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * The application's Flyway creates and upgrades the schema, as
 * {@code docs/operating/schema.md} says.
 */
@Tag(Kind.SCHEMA)
class FlywaySchemaIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestJobStore.emptyDatabase();

	@TempDir
	private Path migrations;

	@Test
	void jobRunsInASchemaOfFlywayWithoutLiquibase() throws Exception {
		Files.writeString(this.migrations.resolve("V1__workhorse.sql"), export());
		application().run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(TestJobStore.awaitFinished(context, context.getBean(Queue.class).enqueue("greet")).state())
				.isEqualTo(JobState.SUCCEEDED);
		});
	}

	@Test
	void migrationRunsAgainAfterAClean() throws Exception {
		Files.writeString(this.migrations.resolve("V1__workhorse.sql"), export());
		Flyway flyway = flyway().load();
		flyway.migrate();
		flyway.clean();
		assertThat(flyway.migrate().migrationsExecuted).isOne();
	}

	@Test
	void upgradeRunsAgainAfterACleanThatIncludesTheSchema() throws Exception {
		Files.writeString(this.migrations.resolve("V1__workhorse.sql"), export());
		Files.writeString(this.migrations.resolve("V2__upgrade.sql"),
				"alter table workhorse.job add column later text");
		String page = Files.readString(Path.of("../docs/operating/schema.md"));
		Flyway flyway = flyway().schemas(page.split("`spring.flyway.schemas=", 2)[1].split("`", 2)[0].split(",", -1))
			.load();
		flyway.migrate();
		flyway.clean();
		assertThat(flyway.migrate().migrationsExecuted).isEqualTo(2);
	}

	@Test
	void migrationRefusesAnOlderSchema() throws Exception {
		restore("0.5.0", "data.sql");
		Files.writeString(this.migrations.resolve("V2__workhorse.sql"), export());
		assertThatException().isThrownBy(flyway().baselineOnMigrate(true).load()::migrate)
			.withMessageContainingAll("older than version", "workhorse.schema.mode=migrate");
	}

	private FluentConfiguration flyway() {
		return Flyway.configure()
			.dataSource(this.database.dataSource())
			.locations("filesystem:" + this.migrations)
			.cleanDisabled(false);
	}

	@ParameterizedTest
	@CsvSource({ "0.1.0, 0, false, false", "0.1.0, 0, true, false", "0.2.0, 1, false, true", "0.3.0, 2, false, true",
			"0.3.0, 2, true, false", "0.4.0, 3, false, true" })
	void flywayUpgradesTheDatabaseOfARelease(String release, int version, boolean pepper, boolean split)
			throws Exception {
		restore(release, (pepper) ? "data-with-pepper.sql" : "data.sql");
		if (split) {
			export("--from=" + version, "--split=" + this.migrations.resolve("V8"));
		}
		else {
			Files.writeString(this.migrations.resolve("V8__workhorse.sql"), export("--from=" + version));
		}
		ApplicationContextRunner application = application().withPropertyValues(
				"spring.flyway.baseline-on-migrate=true", "spring.flyway.postgresql.transactional-lock=false");
		if (pepper) {
			application = application.withPropertyValues("workhorse.keys.pepper=released-pepper");
		}
		// A dedupe key of a live job, which does not expire however old the dump is.
		application.withPropertyValues("workhorse.worker.enabled=false").run((context) -> {
			UUID stored = context.getBean(JdbcTemplate.class)
				.queryForObject("select id from answer where request = 'delayed'", UUID.class);
			assertThat(context.getBean(Conductor.class).invoke("echo", "again", InvokeOptions.dedupeKey("delayed")))
				.isEqualTo(stored);
		});
	}

	private ApplicationContextRunner application() {
		return TestJobStore.application(this.database)
			.withConfiguration(AutoConfigurations.of(FlywayAutoConfiguration.class))
			.withClassLoader(new FilteredClassLoader("liquibase"))
			.withPropertyValues("spring.flyway.locations=filesystem:" + this.migrations,
					"workhorse.schema.mode=validate")
			.withBean(Greeter.class);
	}

	private void restore(String release, String data) throws Exception {
		Path dumps = ReleasedFiles.data().resolve(release);
		try (Connection connection = this.database.newConnection();
				Statement statement = connection.createStatement()) {
			statement.execute(Files.readString(dumps.resolve("schema.sql")));
			statement.execute(Files.readString(dumps.resolve(data)));
			statement.execute("drop table workhorse.databasechangelog, workhorse.databasechangeloglock");
			statement.execute("update workhorse.worker set alive_until = least(alive_until, now())");
		}
	}

	/**
	 * Run the documented command, with nothing but the core on the class path.
	 */
	private static String export(String... options) throws Exception {
		Path java = Path.of(System.getProperty("java.home"), "bin", "java");
		Path core = Path.of(SchemaSql.class.getProtectionDomain().getCodeSource().getLocation().toURI());
		List<String> command = new ArrayList<>(
				List.of(java.toString(), "-cp", core.toString(), SchemaSql.class.getName()));
		command.addAll(List.of(options));
		Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).isZero();
		return output;
	}

	static class Greeter {

		@JobHandler("greet")
		void greet() {
		}

	}

}
