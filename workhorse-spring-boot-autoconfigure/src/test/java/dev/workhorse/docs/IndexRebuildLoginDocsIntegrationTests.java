package dev.workhorse.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.production.ReplicaConfiguration;
import dev.workhorse.runtime.SchemaSql;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs {@link IndexRebuild} without a superuser, in a schema that Flyway has created as
 * {@code docs/operating/flyway.md} describes.
 */
@Tag(Kind.DOCS)
class IndexRebuildLoginDocsIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestJobStore.emptyDatabase();

	private final JdbcTemplate admin = new JdbcTemplate(this.database.dataSource());

	private final String owner = this.database.name() + "_owner";

	private final String user = this.database.name() + "_app";

	private final String url = this.database.jdbcUrl().replaceFirst("\\?.*", "");

	private final ApplicationContextRunner application = TestJobStore.application(this.database)
		.withPropertyValues("spring.datasource.url=" + this.url, "workhorse.schema.mode=validate");

	private final ApplicationContextRunner restricted = this.application.withPropertyValues(
			"spring.datasource.username=" + this.user, "spring.datasource.password=app",
			"spring.flyway.user=" + this.owner, "spring.flyway.password=owner");

	@BeforeEach
	void migrate(@TempDir Path migrations) throws IOException {
		this.admin.execute("""
				create role %1$s login password 'owner';
				create role %2$s login password 'app';
				grant create on database %3$s to %1$s;
				grant create on schema public to %1$s""".formatted(this.owner, this.user, this.database.name()));
		Files.writeString(migrations.resolve("V1__workhorse.sql"),
				"create schema workhorse;\n" + SchemaSql.create("workhorse") + grants());
		this.restricted.withConfiguration(AutoConfigurations.of(FlywayAutoConfiguration.class))
			.withPropertyValues("spring.flyway.locations=filesystem:" + migrations)
			.run((context) -> assertThat(context).hasNotFailed());
		// Keeps the schedule from becoming due
		DatabaseClock.install(this.database.dataSource()).freezeAt(Instant.now());
	}

	private String grants() {
		Matcher grants = Pattern.compile("<!-- grants -->\\s*```sql(.*?)```", Pattern.DOTALL)
			.matcher(Book.read(Book.root().resolve("docs/operating/schema.md")));
		assertThat(grants.find()).isTrue();
		return grants.group(1).replace("app_role", this.user);
	}

	@AfterEach
	void dropRoles() {
		this.admin.execute("drop owned by %1$s, %2$s cascade; drop role %1$s, %2$s".formatted(this.owner, this.user));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void applicationWithTheDocumentedGrantsRebuildsAsFlywaysUser(boolean autoCommit) throws SQLException {
		interruptARebuild();
		this.restricted.withBean(IndexRebuild.class)
			.withPropertyValues("spring.datasource.hikari.auto-commit=" + autoCommit)
			.run((context) -> {
				assertThat(context.getBean(JdbcTemplate.class).queryForObject("select current_user", String.class))
					.isEqualTo(this.user);
				assertThatJobReplacesBothIndexes(context);
			});
	}

	@Test
	void applicationThatOwnsTheTablesRebuildsAsItselfWithoutAutoCommit() {
		this.application.withBean(IndexRebuild.class)
			.withPropertyValues("spring.datasource.username=" + this.owner, "spring.datasource.password=owner",
					"spring.datasource.hikari.auto-commit=false")
			.run(this::assertThatJobReplacesBothIndexes);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void applicationWithAReplicaRebuildsOnThePrimary(boolean flyway) {
		ApplicationContextRunner routing = withoutDataSourceProperties()
			.withUserConfiguration(ReplicaConfiguration.class)
			.withPropertyValues("app.replica.connection-init-sql=set default_transaction_read_only = on");
		for (String pool : List.of("app.primary.", "app.replica.")) {
			routing = routing.withPropertyValues(pool + "jdbc-url=" + this.url, pool + "minimum-idle=0",
					pool + "username=" + ((flyway) ? this.user : this.owner),
					pool + "password=" + ((flyway) ? "app" : "owner"));
		}
		if (flyway) {
			routing = routing.withPropertyValues("spring.flyway.user=" + this.owner, "spring.flyway.password=owner");
		}
		routing.run(this::assertThatJobReplacesBothIndexes);
	}

	@Test
	void applicationWithAServiceConnectionRebuilds() {
		withoutDataSourceProperties()
			.withBean(JdbcConnectionDetails.class, () -> new ServiceConnection(this.url, this.owner))
			.run(this::assertThatJobReplacesBothIndexes);
	}

	// Without the placeholder configurer, a missing property would not fail the start.
	private static ApplicationContextRunner withoutDataSourceProperties() {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(PropertyPlaceholderAutoConfiguration.class,
					DataSourceAutoConfiguration.class, WorkhorseAutoConfiguration.class))
			.withPropertyValues("workhorse.schema.mode=validate")
			.withBean(IndexRebuild.class);
	}

	@Test
	void loginInTheUrlOverridesTheOwners() {
		this.restricted.withBean(IndexRebuild.class)
			.withPropertyValues("spring.datasource.url=%s?user=%s&password=app".formatted(this.url, this.user))
			.run((context) -> assertThatException().isThrownBy(context.getBean(IndexRebuild.class)::rebuild)
				.havingRootCause()
				.withMessageMatching(".*(must be owner of|permission denied for) index job_tags_idx"));
	}

	@Test
	void transactionalHandlerWaitsForItself() {
		this.restricted.withBean(IndexRebuild.class).withBean(TransactionalRebuild.class).run((context) -> {
			UUID job = context.getBean(Queue.class).enqueue("mistake", Map.of());
			Polling.await("a rebuild that the handler blocks").until(() -> !this.admin.queryForList("""
					select pg_cancel_backend(rebuild.pid)
					from pg_stat_progress_create_index as rebuild
					join pg_stat_activity as blocker on blocker.pid = rebuild.current_locker_pid
					where blocker.usename = ? and blocker.state = 'idle in transaction'""", this.user).isEmpty());
			assertThat(TestJobStore.awaitFinished(context, job).state()).isEqualTo(JobState.FAILED);
		});
	}

	private void interruptARebuild() throws SQLException {
		try (Connection writer = this.database.newConnection();
				Statement lock = writer.createStatement();
				Connection other = this.database.newConnection();
				Statement rebuild = other.createStatement()) {
			lock.execute("begin; lock workhorse.job in row exclusive mode");
			rebuild.execute("set lock_timeout = '100ms'");
			Polling.await("an invalid copy").until(() -> {
				assertThatExceptionOfType(SQLException.class)
					.isThrownBy(() -> rebuild.execute("reindex index concurrently workhorse.job_tags_idx"));
				return indexIds().size() == 3;
			});
		}
	}

	private void assertThatJobReplacesBothIndexes(BeanFactory context) {
		List<Long> before = indexIds();
		UUID job = context.getBean(Queue.class)
			.enqueue("indexes.rebuild", Map.of(), EnqueueOptions.defaults().maxAttempts(1));
		assertThat(TestJobStore.awaitFinished(context, job).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(indexIds()).hasSize(2).doesNotContainAnyElementsOf(before);
	}

	private List<Long> indexIds() {
		return this.admin.queryForList("select oid from pg_class where relname ~ '^(job_tags|event_payload)_idx'",
				Long.class);
	}

	record ServiceConnection(String url, String user) implements JdbcConnectionDetails {

		@Override
		public String getJdbcUrl() {
			return this.url;
		}

		@Override
		public String getUsername() {
			return this.user;
		}

		@Override
		public String getPassword() {
			return "owner";
		}

	}

	static class TransactionalRebuild {

		private final IndexRebuild recipe;

		TransactionalRebuild(IndexRebuild recipe) {
			this.recipe = recipe;
		}

		@JobHandler(value = "mistake", transactional = true, maxAttempts = 1)
		void rebuild() throws SQLException {
			this.recipe.rebuild();
		}

	}

}
