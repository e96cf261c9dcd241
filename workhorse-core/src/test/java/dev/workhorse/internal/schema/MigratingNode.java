package dev.workhorse.internal.schema;

import java.util.concurrent.CompletableFuture;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Migrates on a thread and a pool of its own. To PostgreSQL, its end looks like that of a
 * killed {@link MigratingJvm}, which takes seconds to load Liquibase.
 */
final class MigratingNode {

	private final HikariDataSource pool;

	private final CompletableFuture<Void> migration;

	MigratingNode(TestDatabase database, int version) {
		this.pool = database.newDataSource((config) -> config.setMaximumPoolSize(2));
		this.migration = CompletableFuture.runAsync(new SchemaMigrator(this.pool, "workhorse", version)::migrate);
	}

	/**
	 * Close the node's sockets, without cancelling its statement or letting it clean up.
	 */
	void kill() {
		this.pool.close();
		Polling.await("the end of the killed node").until(this.migration::isDone);
		assertThat(this.migration).isCompletedExceptionally();
	}

}
