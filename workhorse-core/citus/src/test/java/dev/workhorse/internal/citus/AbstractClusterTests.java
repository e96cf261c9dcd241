package dev.workhorse.internal.citus;

import java.util.List;
import java.util.function.UnaryOperator;

import dev.workhorse.runtime.WorkhorseBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/**
 * Gives a test class a cluster with the shop's two tenants, which are emptied before each
 * test.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AbstractClusterTests {

	Cluster cluster;

	@BeforeAll
	void createTenants() {
		this.cluster = new Cluster();
		Shop.install(this.cluster);
	}

	@BeforeEach
	void emptyTenants() {
		for (String table : List.of("job_run", "job_outcome", "job", "purchase", "invoice")) {
			Shop.TENANTS.forEach((tenant) -> this.cluster.coordinator.update("delete from " + tenant + "." + table));
		}
	}

	@AfterAll
	void dropCluster() {
		this.cluster.close();
	}

	Shop open(UnaryOperator<WorkhorseBuilder> customizer) {
		return new Shop(this.cluster, this.cluster.nodes.get(0), customizer);
	}

}
