package dev.workhorse.internal.changelog;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.logging.Level;

import liquibase.Contexts;
import liquibase.LabelExpression;
import liquibase.Liquibase;
import liquibase.Scope;
import liquibase.change.Change;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.changelog.visitor.AbstractChangeExecListener;
import liquibase.configuration.LiquibaseConfiguration;
import liquibase.configuration.core.ScopeValueProvider;
import liquibase.database.Database;
import liquibase.database.DatabaseFactory;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;
import liquibase.exception.LiquibaseException;
import liquibase.logging.Logger;
import liquibase.logging.core.AbstractLogService;
import liquibase.logging.core.AbstractLogger;
import liquibase.resource.AbstractResource;
import liquibase.resource.AbstractResourceAccessor;
import liquibase.resource.Resource;
import liquibase.ui.LoggerUIService;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The only class that calls Liquibase. {@link LiquibaseClassLoader} loads this class a
 * second time, so it can use only public members of its package. The application chooses
 * the Liquibase version, so call only methods that exist in all versions since
 * {@link IsolatedLiquibase#OLDEST_VERSION}.
 */
public final class LiquibaseUpdate implements Callable<ChangelogRun> {

	private final ChangelogRun run;

	private final Connection connection;

	/**
	 * The failure of a change set. It is kept because Liquibase throws a follow-up error
	 * instead if the database session has ended.
	 */
	private @Nullable Exception failure;

	/**
	 * Whether to ignore Liquibase's next commit, which would commit a change set without
	 * its changelog row.
	 */
	private boolean skipCommit;

	public LiquibaseUpdate(ChangelogRun run, Connection connection) {
		this.run = run;
		this.connection = connection;
	}

	@Override
	public ChangelogRun call() throws Exception {
		LiquibaseConfiguration settings = Scope.getCurrentScope().getSingleton(LiquibaseConfiguration.class);
		if (settings.getProviders().isEmpty()) {
			settings.registerProvider(new ScopeValueProvider());
		}
		try {
			Scope.child(
					Map.of(Scope.Attr.ui.name(), new LoggerUIService(), Scope.Attr.logService.name(), new DebugLog(),
							"liquibase.analytics.enabled", false, "liquibase.command.showSummary", "OFF"),
					this::update);
			return this.run;
		}
		catch (Exception ex) {
			throw Objects.requireNonNullElse(this.failure, ex);
		}
	}

	private void update() throws LiquibaseException {
		Database database = DatabaseFactory.getInstance()
			.findCorrectDatabaseImplementation(new CommitDeferringConnection());
		database.setLiquibaseSchemaName(this.run.tables().schema());
		database.setDatabaseChangeLogTableName(this.run.tables().log());
		database.setDatabaseChangeLogLockTableName(this.run.tables().lock());
		try (Liquibase liquibase = new Liquibase(this.run.path(), new SingleFileAccessor(), database)) {
			liquibase.setChangeExecListener(new Listener());
			// Pass a random context, because Liquibase caches "nothing to do" by database
			// and contexts, and would skip other files and schemas. Workhorse's change
			// sets name no context, so they run in any.
			liquibase.update(new Contexts(UUID.randomUUID().toString()), new LabelExpression());
		}
	}

	/**
	 * Commits a change set together with its row in the changelog table. Liquibase would
	 * commit them separately. If a node died in between, every later start would repeat
	 * the change and fail.
	 */
	private final class CommitDeferringConnection extends JdbcConnection {

		CommitDeferringConnection() {
			super(LiquibaseUpdate.this.connection);
		}

		@Override
		public void commit() throws DatabaseException {
			if (LiquibaseUpdate.this.skipCommit) {
				LiquibaseUpdate.this.skipCommit = false;
			}
			else {
				super.commit();
			}
		}

	}

	private final class Listener extends AbstractChangeExecListener {

		@Override
		public void willRun(Change change, ChangeSet changeSet, DatabaseChangeLog changeLog, Database database) {
			LiquibaseUpdate.this.run.beforeChange()
				.prepare(LiquibaseUpdate.this.connection, changeSet.isRunInTransaction());
		}

		@Override
		public void ran(Change change, ChangeSet changeSet, DatabaseChangeLog changeLog, Database database) {
			LiquibaseUpdate.this.skipCommit = changeSet.isRunInTransaction();
		}

		@Override
		public void runFailed(ChangeSet changeSet, DatabaseChangeLog changeLog, Database database, Exception ex) {
			LiquibaseUpdate.this.failure = ex;
		}

	}

	/**
	 * Redirects Liquibase's log to Workhorse's logger at debug level, because Workhorse
	 * reports progress and failures itself. The loggers named {@code liquibase} are left
	 * to the application.
	 */
	private static final class DebugLog extends AbstractLogService {

		private static final org.slf4j.Logger logger = LoggerFactory.getLogger(LiquibaseUpdate.class);

		@Override
		public int getPriority() {
			return PRIORITY_NOT_APPLICABLE;
		}

		@Override
		@SuppressWarnings({ "rawtypes", "try" })
		public Logger getLog(Class source) {
			return new AbstractLogger() {

				@Override
				public void log(Level level, String message, @Nullable Throwable cause) {
					logger.debug(message, cause);
				}

			};
		}

	}

	private final class SingleFileAccessor extends AbstractResourceAccessor {

		@Override
		public List<Resource> getAll(String path) {
			ChangelogRun file = LiquibaseUpdate.this.run;
			return (path.equals(file.path())) ? List.of(new InMemoryResource(path, file.sql())) : List.of();
		}

		@Override
		public List<Resource> search(String path, boolean recursive) {
			return List.of();
		}

		@Override
		public List<String> describeLocations() {
			return List.of(LiquibaseUpdate.this.run.path());
		}

		@Override
		public void close() {
		}

	}

	private static final class InMemoryResource extends AbstractResource {

		private final String text;

		InMemoryResource(String path, String text) {
			super(path, URI.create("classpath:" + path));
			this.text = text;
		}

		@Override
		public InputStream openInputStream() {
			return new ByteArrayInputStream(this.text.getBytes(StandardCharsets.UTF_8));
		}

		@Override
		public boolean exists() {
			return true;
		}

		// Liquibase calls this method only for an include, and Workhorse's changelogs
		// have none.
		@Override
		public Resource resolve(String other) {
			throw new UnsupportedOperationException("A changelog of Workhorse cannot include " + other);
		}

		@Override
		public Resource resolveSibling(String other) {
			return resolve(other);
		}

	}

}
