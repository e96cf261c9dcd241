package dev.workhorse.test.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.jdbc.test.autoconfigure.TestDatabaseAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.Mockito.mock;

@Tag(Kind.PROCESS)
class EmbeddedPostgresIntegrationTests {

	/** Shared, so that the binaries are unpacked once. */
	@TempDir
	static Path home;

	@TempDir
	Path project;

	private Path script;

	private ApplicationContextRunner application;

	@BeforeEach
	void beginWithoutData() throws IOException {
		FileSystemUtils.deleteRecursively(home.resolve("development"));
		this.script = Files.writeString(this.project.resolve("schema.sql"),
				"create table note (text text); insert into note values ('seed');");
		this.application = new ApplicationContextRunner().withUserConfiguration(EmbeddedPostgresConfiguration.class)
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
					DataSourceInitializationAutoConfiguration.class, JdbcTemplateAutoConfiguration.class))
			.withPropertyValues(EmbeddedPostgresLauncher.DIRECTORY_PROPERTY + "=" + home,
					"spring.datasource.hikari.username=sa", "spring.datasource.hikari.maximum-pool-size=1",
					"spring.sql.init.schema-locations=file:" + this.script);
	}

	@Test
	void serverIsPrivateDurableAndIgnoredByGit() {
		run(this.application, (jdbc) -> assertThat(jdbc.queryForList("""
				select setting from pg_settings
				where name in ('fsync', 'listen_addresses', 'synchronous_commit', 'unix_socket_directories')
				order by name""", String.class)).containsExactly("on", "127.0.0.1", "on", ""));
		assertThat(home.resolve(".gitignore")).hasContent("*");
	}

	@Test
	void lettersBeyondAsciiHaveACaseAndSortByCodePoint() {
		run(this.application, (jdbc) -> {
			assertThat(jdbc.queryForObject("select upper('Müller')", String.class)).isEqualTo("MÜLLER");
			assertThat(jdbc.queryForObject("select 'Ü' ilike 'ü' and to_tsvector('Übel') @@ 'übel'", Boolean.class))
				.isTrue();
			assertThat(jdbc.queryForList("select unnest(array['ä', 'b', 'Z']) order by 1", String.class))
				.containsExactly("Z", "b", "ä");
		});
	}

	@Test
	void encryptionThatAProfileDemandsIsTurnedOff() {
		String driver = "spring.datasource.hikari.data-source-properties.";
		run(this.application.withPropertyValues(driver + "ssl=true", driver + "sslmode=require",
				driver + "sslNegotiation=direct", driver + "channelBinding=require", driver + "gssEncMode=require"),
				this::assertSeeded);
	}

	@Test
	void scriptForH2IsExplainedAndRunsAgainOnceItIsCorrected() throws IOException {
		String correct = Files.readString(this.script);
		Files.writeString(this.script, correct + "drop table pet if exists;");
		AtomicReference<Environment> environment = new AtomicReference<>();
		this.application.withInitializer((context) -> environment.set(context.getEnvironment())).run((context) -> {
			assertThat(new ScriptFailureAnalyzer(environment.get()).analyze(context.getStartupFailure()).getAction())
				.startsWith("Write the script in PostgreSQL's SQL");
			assertThat(new ScriptFailureAnalyzer(new MockEnvironment()).analyze(context.getStartupFailure())).isNull();
		});
		Files.writeString(this.script, correct);
		run(this.application, this::assertSeeded);
	}

	@Test
	void lazyApplicationRunsItsScriptsAtTheFirstStart() {
		this.application
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.run((context) -> assertThat(context).hasNotFailed());
		run(this.application, this::assertSeeded);
	}

	@Test
	void failedLaterStartKeepsTheData() {
		run(this.application, (jdbc) -> jdbc.update("update note set text = 'mine'"));
		assertFails(this.application.withBean("broken", String.class, () -> {
			throw new IllegalStateException();
		}), "'broken'");
		run(this.application,
				(jdbc) -> assertThat(jdbc.queryForList("select text from note", String.class)).containsExactly("mine"));
	}

	@Test
	void dataOfAnotherMajorVersionAreNamedAndKept() throws IOException {
		run(this.application, this::assertSeeded);
		Path file = home.resolve("development/data/PG_VERSION");
		String version = Files.readString(file);
		Files.writeString(file, "13\n");
		assertFails(this.application, "are from PostgreSQL 13", "use version 13 of");
		Files.writeString(file, version);
		run(this.application, this::assertSeeded);
	}

	@Test
	void programWithTheIdOfAFormerServerGetsNoSignal() throws Exception {
		run(this.application, this::assertSeeded);
		Process other = new ProcessBuilder("cat").start();
		try {
			Files.writeString(home.resolve("development/data/postmaster.pid"), other.pid() + "\n");
			run(this.application, this::assertSeeded);
			assertThat(other.isAlive()).isTrue();
		}
		finally {
			other.destroy();
		}
	}

	@Test
	void serverThatCannotStartSaysWhy() throws IOException {
		run(this.application, this::assertSeeded);
		Files.writeString(home.resolve("development/data/postgresql.conf"), "no_such_setting = 1\n",
				StandardOpenOption.APPEND);
		assertFails(this.application, "pg_ctl failed", "no_such_setting");
	}

	@Test
	void testsGetEmptyDatabasesWhileTheApplicationRuns() {
		ApplicationContextRunner slice = this.application.withPropertyValues("workhorse.test.schema=any")
			.withConfiguration(AutoConfigurations.of(TestDatabaseAutoConfiguration.class));
		run(this.application, (development) -> {
			development.update("delete from note");
			assertFails(this.application, "Another running application");
			run(slice, (first) -> {
				assertThat(first.queryForObject("select version()", String.class)).startsWith("PostgreSQL");
				assertThat(first.update("delete from note")).isOne();
				run(slice, this::assertSeeded);
			});
		});
		assertThat(home.resolve("test-1")).isDirectoryNotContaining("glob:**/data");
	}

	@Test
	void directoryWithOtherFilesIsLeftAlone() {
		assertFails(
				this.application.withPropertyValues(EmbeddedPostgresLauncher.DIRECTORY_PROPERTY + "=" + this.project),
				"has other files");
		assertThat(this.project.toFile().list()).containsExactly("schema.sql");
	}

	@Test
	void databaseFromAnotherServiceIsNamed() {
		assertFails(this.application.withBean("compose", JdbcConnectionDetails.class, () -> mock()),
				"the bean 'compose'", "spring.docker.compose.enabled=false");
	}

	@Test
	void flywayWithoutItsModuleIsToldWhatToAdd() {
		assertFails(this.application.withConfiguration(AutoConfigurations.of(FlywayAutoConfiguration.class)),
				"org.flywaydb:flyway-database-postgresql");
	}

	@Test
	void defaultBinariesOfTheLibraryAreTooOld() throws IOException {
		Path program = Files.createDirectories(this.project.resolve("bin")).resolve("pg_ctl");
		Files.writeString(program, "#!/bin/sh\necho 'pg_ctl (PostgreSQL) 14.22'\n").toFile().setExecutable(true);
		assertThatIllegalStateException().isThrownBy(() -> PostgresBinaries.in(this.project))
			.withMessageContainingAll("are PostgreSQL 14", "embedded-postgres-binaries-bom");
	}

	@Test
	void platformWithoutBinariesIsNamed() {
		assertThatIllegalStateException().isThrownBy(() -> BinariesArchive.of("Linux", "ppc64le"))
			.withMessageContainingAll("Linux on ppc64le", "io.zonky.test.postgres");
	}

	@Test
	void componentScanFindsNothing() {
		assertThat(new ClassPathScanningCandidateComponentProvider(true)
			.findCandidateComponents(EmbeddedPostgresConfiguration.class.getPackageName())).isEmpty();
	}

	private void assertSeeded(JdbcTemplate jdbc) {
		assertThat(jdbc.queryForList("select text from note", String.class)).containsExactly("seed");
	}

	private static void run(ApplicationContextRunner application, Consumer<JdbcTemplate> test) {
		application.run((context) -> test.accept(context.getBean(JdbcTemplate.class)));
	}

	private static void assertFails(ApplicationContextRunner application, String... parts) {
		application.run((context) -> assertThat(context).getFailure().hasMessageContainingAll(parts));
	}

}
