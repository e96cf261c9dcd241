package dev.workhorse.internal.schema;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;

import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OnEachLiquibase;
import dev.workhorse.testsupport.Race;
import dev.workhorse.testsupport.TestDatabase;
import liquibase.Contexts;
import liquibase.Liquibase;
import liquibase.Scope;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.changelog.visitor.AbstractChangeExecListener;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.lockservice.LockService;
import liquibase.lockservice.LockServiceFactory;
import liquibase.lockservice.StandardLockService;
import liquibase.resource.DirectoryResourceAccessor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The application's Liquibase and ours do not notice each other.
 */
@Tag(Kind.SCHEMA)
@OnEachLiquibase
class ApplicationsLiquibaseIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestDatabase.create("empty", (dataSource) -> {
	});

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	@TempDir
	private Path files;

	@Test
	void migrationInTheMiddleOfTheApplicationsUpdateLeavesItsScopeAndItsLock() throws Exception {
		updateApplication(new AbstractChangeExecListener() {

			@Override
			public void ran(ChangeSet changeSet, DatabaseChangeLog log, Database db, ChangeSet.ExecType type) {
				Scope scope = Scope.getCurrentScope();
				LockService lock = LockServiceFactory.getInstance().getLockService(db);
				// a child thread inherits the scope
				FutureTask<Integer> migration = new FutureTask<>(() -> migrate("workhorse", JobSchema.VERSION));
				new Thread(migration).start();
				assertThat(migration).succeedsWithin(Duration.ofMinutes(2)).isEqualTo(JobSchema.VERSION);
				assertThat(Scope.getCurrentScope()).isSameAs(scope);
				assertThat(LockServiceFactory.getInstance().getLockService(db)).isSameAs(lock);
				assertThat(lock.hasChangeLogLock()).isTrue();
			}

		});
		assertApplicationIsUpdated();
	}

	@Test
	void applicationAndSeveralStoresMigrateAtOnce() {
		assertThat(Race.of(3).withTimeout(Duration.ofMinutes(2)).run((thread) -> {
			if (thread == 0) {
				updateApplication(new AbstractChangeExecListener() {
				});
				return true;
			}
			try (TestDatabase store = TestDatabase.create("empty", (dataSource) -> {
			})) {
				new SchemaMigrator(store.dataSource(), "workhorse", JobSchema.VERSION).migrate();
				new SchemaMigrator(store.dataSource(), "workhorse", JobSchema.VERSION + 1).migrate();
				assertThat(new JdbcTemplate(store.dataSource())
					.queryForList("select locked from workhorse.databasechangeloglock", Boolean.class))
					.containsExactly(false);
				return true;
			}
		}).failures()).isEmpty();
		assertApplicationIsUpdated();
	}

	@Test
	void settingsAndExtensionsOfTheApplicationDoNotReachOurRun() throws IOException {
		Path services = Files.createDirectories(this.files.resolve("META-INF/services"));
		Files.writeString(services.resolve(LockService.class.getName()), RefusingLocks.class.getName());
		Files.writeString(this.files.resolve("liquibase.properties"), "liquibase.shouldRun=false");
		try (ChildJvm node = ChildJvm.of(UpgradingJvm.class)
			.classPath(this.files)
			.jvmArgs("-Dliquibase.shouldRun=false", "-Dliquibase.databaseChangeLogTableName=changes",
					"-Dliquibase.liquibaseTablespaceName=absent", "-Dliquibase.command.labelFilter=@shop", "-Dnext=99")
			.env("SCHEMA", "public")
			.env("LIQUIBASE_DATABASE_CHANGELOG_LOCK_TABLE_NAME", "changes_lock")
			.args(this.database.jdbcUrl())
			.start()) {
			assertThat(node.exitCode()).as(() -> String.join("\n", node.lines())).isZero();
			assertThat(node.lines()).noneMatch((line) -> line.contains("RefusingLocks") || line.contains("SUMMARY"));
		}
		for (String schema : UpgradingJvm.SCHEMAS) {
			assertThat(JobSchema.version(this.jdbc, schema, false)).isEqualTo(JobSchema.VERSION + 1);
		}
		assertThat(this.jdbc.queryForList("select distinct tablename from pg_tables where tablename ~ 'change'",
				String.class))
			.containsExactlyInAnyOrder("databasechangelog", "databasechangeloglock");
	}

	@Test
	void changeSetIsRecordedAsEarlierReleasesRecordedIt() {
		migrate("workhorse", JobSchema.VERSION);
		assertThat(this.jdbc.queryForList("select id, author, filename, md5sum from workhorse.databasechangelog"))
			.containsExactly(Map.of("id", "schema", "author", "workhorse", "filename", "dev/workhorse/db/changelog.sql",
					"md5sum", "9:bcdfe40f74b2569b04f7f648e2de5e33"));
	}

	// .ci/run sets the property to repeat these tests on Liquibase 5
	@Test
	void migrationRunsOnTheVersionThatTheBuildAsksFor() {
		migrate("workhorse", JobSchema.VERSION);

		assertThat(this.jdbc.queryForObject("select liquibase from workhorse.databasechangelog", String.class))
			.startsWith(System.getProperty("liquibase.version", "4."));
	}

	private Integer migrate(String schema, int version) {
		new SchemaMigrator(this.database.dataSource(), schema, version).migrate();
		return JobSchema.version(this.jdbc, schema, false);
	}

	private void updateApplication(AbstractChangeExecListener listener) throws Exception {
		Files.write(this.files.resolve("shop.sql"), List.of("--liquibase formatted sql", "--changeset shop:orders",
				"create table orders ();", "--changeset shop:invoices", "create table invoices ();"));
		Scope.child(Map.of("liquibase.analytics.enabled", false), () -> {
			try (Connection connection = this.database.newConnection();
					Liquibase liquibase = new Liquibase("shop.sql", new DirectoryResourceAccessor(this.files),
							new JdbcConnection(connection))) {
				liquibase.setChangeExecListener(listener);
				liquibase.update(new Contexts());
			}
		});
	}

	private void assertApplicationIsUpdated() {
		assertThat(this.jdbc.queryForList("select id from public.databasechangelog order by id", String.class))
			.containsExactly("invoices", "orders");
		assertThat(this.jdbc.queryForList("select locked from public.databasechangeloglock", Boolean.class))
			.containsExactly(false);
	}

	/**
	 * An extension that would replace Liquibase's lock.
	 */
	public static class RefusingLocks extends StandardLockService {

		@Override
		public int getPriority() {
			return Integer.MAX_VALUE;
		}

		@Override
		public void waitForLock() {
			throw new IllegalStateException("Only for the application's changelog");
		}

	}

}
