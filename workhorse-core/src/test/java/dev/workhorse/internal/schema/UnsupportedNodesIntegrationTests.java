package dev.workhorse.internal.schema;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.released.ReleasedDump;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * No node upgrades the schema while nodes of 0.2.0 work on it.
 */
@Tag(Kind.SCHEMA)
class UnsupportedNodesIntegrationTests {

	private static final String HEARTBEAT = "update workhorse.worker set alive_until = now() + interval '1 hour'";

	@AutoClose
	private TestDatabase database;

	private JdbcTemplate jdbc;

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void schemaIsLeftAloneWhileANodeOfVersion1SendsHeartbeats(int version) throws Exception {
		restore(ReleasedDump.VERSION_1);
		this.jdbc.execute(SchemaScripts.upgradeInOneTransaction("workhorse", 1, version));
		CompletableFuture<Void> upgrade = upgradeBesideHeartbeats();
		assertThatThrownBy(upgrade::join).cause()
			.isInstanceOf(SchemaException.class)
			.hasMessageContainingAll("runs Workhorse 0.2.0", "stop all nodes of 0.2.0 or replace them with 0.4.0");
		assertThat(JobSchema.version(this.jdbc, "workhorse", false)).isEqualTo(version);
	}

	@Test
	void nodeOfVersion2DoesNotHoldUpTheUpgrade() throws Exception {
		restore(ReleasedDump.VERSION_2);
		upgradeBesideHeartbeats().join();
		assertThat(JobSchema.version(this.jdbc, "workhorse", false)).isEqualTo(JobSchema.VERSION);
	}

	@Test
	void rowOfAKilledNodeIsNoObstacle() throws Exception {
		restore(ReleasedDump.VERSION_1);
		assertThat(this.jdbc.update(HEARTBEAT)).isPositive();
		UnsupportedNodes nodes = new UnsupportedNodes(this.jdbc, "workhorse");
		assertThatNoException().isThrownBy(() -> nodes.refuseIfRunning(Duration.ofMillis(300)));
	}

	@Test
	void applicationThatUpgradesTheSchemaItselfIsToldToStopTheNodes() throws Exception {
		restore(ReleasedDump.VERSION_1);
		assertThatExceptionOfType(SchemaException.class)
			.isThrownBy(new JobSchema(this.database.dataSource(), "workhorse")::validate)
			.withMessageContaining("stop all nodes of the old release");
	}

	private void restore(ReleasedDump dump) throws Exception {
		this.database = dump.restore();
		this.jdbc = new JdbcTemplate(this.database.dataSource());
	}

	private CompletableFuture<Void> upgradeBesideHeartbeats() {
		assertThat(this.jdbc.update(HEARTBEAT)).isPositive();
		CompletableFuture<Void> upgrade = CompletableFuture
			.runAsync(new JobSchema(this.database.dataSource(), "workhorse")::migrate);
		Polling.await("the end of the upgrade").until(() -> this.jdbc.update(HEARTBEAT) > 0 && upgrade.isDone());
		return upgrade;
	}

}
