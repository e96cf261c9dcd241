package dev.workhorse.internal.citus;

import java.time.Duration;
import java.util.UUID;
import java.util.function.UnaryOperator;

import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Crashes each node. The command gets a host and a port, kills that server with SIGKILL
 * and starts it again.
 */
@EnabledIf(Cluster.IS_GIVEN)
@EnabledIfEnvironmentVariable(named = CrashesIntegrationTests.COMMAND, matches = ".+")
class CrashesIntegrationTests extends AbstractClusterTests {

	static final String COMMAND = "WORKHORSE_TEST_CRASH_COMMAND";

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2 })
	void crashUnderLoadLosesAndDoublesNothing(int node) {
		UnaryOperator<WorkhorseBuilder> shortLease = (builder) -> builder.lease(Duration.ofSeconds(5));
		try (Shop first = open(shortLease);
				Shop second = open(shortLease);
				Customers customers = new Customers(this.cluster, first, second)) {
			customers.awaitProgress();
			crash(this.cluster.nodes.get(node));
			customers.awaitProgress();
			customers.verify();
			assertThat(customers.errors).as("requests that met the crash").isNotEmpty();
		}
	}

	@Test
	void commitFailsIfTheDataNodeHasLostTheJob() {
		try (Shop shop = open(WorkhorseBuilder::manual)) {
			assertThatRuntimeException().isThrownBy(() -> shop.transaction.executeWithoutResult((status) -> {
				shop.enqueue("north", "invoice", UUID.randomUUID());
				crash(this.cluster.owner("north"));
			})).withMessageContaining("commit");
			assertThat(this.cluster.coordinator.queryForList("select id from north.job")).isEmpty();
		}
	}

	private void crash(Cluster.Node node) {
		String started = "select pg_postmaster_start_time()";
		String before = this.cluster.on(node).queryForObject(started, String.class);
		ProcessBuilder command = new ProcessBuilder("sh", "-c",
				System.getenv(COMMAND) + " " + node.host() + " " + node.port())
			.redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.redirectError(ProcessBuilder.Redirect.INHERIT);
		assertThatNoException().isThrownBy(() -> assertThat(command.start().waitFor()).isZero());
		Polling.await("a restart")
			.ignoreExceptions()
			.until(() -> !before.equals(this.cluster.on(node).queryForObject(started, String.class)));
	}

}
