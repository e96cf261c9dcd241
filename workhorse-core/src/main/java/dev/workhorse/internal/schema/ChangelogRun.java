package dev.workhorse.internal.schema;

import java.sql.Connection;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;

import javax.sql.DataSource;

import liquibase.Liquibase;
import liquibase.Scope;
import liquibase.change.Change;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.changelog.visitor.AbstractChangeExecListener;
import liquibase.database.Database;
import liquibase.exception.LiquibaseException;
import liquibase.integration.spring.SpringLiquibase;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.core.io.DefaultResourceLoader;

/**
 * Applies one file with Liquibase. The application decides the version of Liquibase, so
 * this calls only what all versions since {@link #OLDEST_LIQUIBASE} have.
 */
final class ChangelogRun extends SpringLiquibase {

	static final String OLDEST_LIQUIBASE = "4.20";

	private final BiConsumer<ChangeSet, Database> beforeChange;

	/** Kept because Liquibase reports a later error if the session has ended. */
	private @Nullable Exception failure;

	ChangelogRun(DataSource dataSource, String schema, String file) {
		this(dataSource, schema, file, (changeSet, database) -> {
		});
	}

	ChangelogRun(DataSource dataSource, String schema, String file, BiConsumer<ChangeSet, Database> beforeChange) {
		this.beforeChange = beforeChange;
		setDataSource(dataSource);
		setResourceLoader(new DefaultResourceLoader(ChangelogRun.class.getClassLoader()));
		setChangeLog("classpath:dev/workhorse/db/" + file);
		setLiquibaseSchema(schema);
		setChangeLogParameters(SchemaScripts.placeholders(schema));
		// Liquibase caches "nothing to do" by database and contexts, and would skip other
		// files and schemas. Our change sets name no context, so they run in any.
		setContexts(UUID.randomUUID().toString());
		BeanWrapper newerSettings = PropertyAccessorFactory.forBeanPropertyAccess(this);
		if (newerSettings.isWritableProperty("showSummary")) {
			newerSettings.setPropertyValue("showSummary", "OFF");
		}
	}

	void apply() throws LiquibaseException {
		this.failure = null;
		try {
			Scope.child(Map.of("liquibase.analytics.enabled", false), this::afterPropertiesSet);
		}
		catch (Exception ex) {
			throw new LiquibaseException(Objects.requireNonNullElse(this.failure, ex));
		}
	}

	@Override
	protected Liquibase createLiquibase(Connection connection) throws LiquibaseException {
		Liquibase liquibase = super.createLiquibase(connection);
		liquibase.setChangeExecListener(new Listener());
		return liquibase;
	}

	private final class Listener extends AbstractChangeExecListener {

		@Override
		public void willRun(Change change, ChangeSet changeSet, DatabaseChangeLog changeLog, Database database) {
			ChangelogRun.this.beforeChange.accept(changeSet, database);
		}

		@Override
		public void runFailed(ChangeSet changeSet, DatabaseChangeLog changeLog, Database database, Exception ex) {
			ChangelogRun.this.failure = ex;
		}

	}

}
