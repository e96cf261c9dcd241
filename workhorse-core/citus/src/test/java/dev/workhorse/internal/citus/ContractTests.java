package dev.workhorse.internal.citus;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/**
 * Runs the core's contract in a distributed schema, with tests that reach the views and
 * triggers.
 */
@Suite
@SelectClasses(names = { "dev.workhorse.EnqueueContractIntegrationTests",
		"dev.workhorse.DedupeContractIntegrationTests", "dev.workhorse.LatestContractIntegrationTests",
		"dev.workhorse.FollowUpContractIntegrationTests", "dev.workhorse.DebounceIntegrationTests",
		"dev.workhorse.ThrottleIntegrationTests", "dev.workhorse.SlotsIntegrationTests",
		"dev.workhorse.internal.worker.claim.StoredOrderIntegrationTests",
		"dev.workhorse.internal.link.DependenciesIntegrationTests" })
class ContractTests {

}
