package dev.workhorse.internal.citus;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.SelectMethod;
import org.junit.platform.suite.api.Suite;

/**
 * Runs the core's contract in a distributed schema, with tests that reach the views, the
 * triggers and the statements that lock first.
 */
@Suite
@SelectClasses(names = { "dev.workhorse.EnqueueContractIntegrationTests",
		"dev.workhorse.conductor.DedupeContractIntegrationTests",
		"dev.workhorse.conductor.LatestContractIntegrationTests", "dev.workhorse.FollowUpContractIntegrationTests",
		"dev.workhorse.DebounceIntegrationTests", "dev.workhorse.ThrottleIntegrationTests",
		"dev.workhorse.WhileUnfinishedIntegrationTests", "dev.workhorse.conductor.SlotsIntegrationTests",
		"dev.workhorse.conductor.CancelByKeyIntegrationTests",
		"dev.workhorse.internal.worker.claim.StoredOrderIntegrationTests",
		"dev.workhorse.internal.event.KeyedEventsIntegrationTests",
		"dev.workhorse.internal.link.DependenciesIntegrationTests",
		"dev.workhorse.internal.link.OpenPrerequisiteIntegrationTests",
		"dev.workhorse.internal.durable.EffectGroupsIntegrationTests",
		"dev.workhorse.internal.operations.bulk.SharedStatementsIntegrationTests",
		"dev.workhorse.internal.operations.bulk.ErasureReachIntegrationTests",
		"dev.workhorse.internal.operations.control.KeyLimitCallsIntegrationTests",
		"dev.workhorse.internal.operations.control.KeyLimitClaimsIntegrationTests",
		"dev.workhorse.internal.operations.control.MovesIntegrationTests",
		"dev.workhorse.internal.operations.control.PriorityChangesIntegrationTests",
		"dev.workhorse.internal.operations.control.BulkMovesIntegrationTests" })
@SelectMethod(typeName = "dev.workhorse.internal.operations.control.MovedKeysIntegrationTests",
		name = "dedupeKeyKeepsItsIdentity")
@SelectMethod(typeName = "dev.workhorse.internal.operations.control.MovedKeysIntegrationTests",
		name = "erasureRemovesTheConcurrencyKeyFromTheStartsInAnEarlierQueue")
@SelectMethod(typeName = "dev.workhorse.internal.worker.claim.ClaimFewJobsIntegrationTests",
		name = "takesTheSameJobsAsTheGeneralClaim")
@SelectMethod(typeName = "dev.workhorse.internal.operations.attention.AbortsIntegrationTests",
		name = "abortRollsBackATransactionAndFreesItsLocks")
@SelectMethod(typeName = "dev.workhorse.internal.operations.attention.AbortsIntegrationTests",
		name = "releaseGivesThePoolItsConnectionsBack")
@SelectMethod(typeName = "dev.workhorse.internal.operations.attention.IntendedWaitsIntegrationTests",
		name = "backlogOfAKeyIsLateOnlyIfItGrows")
@SelectMethod(typeName = "dev.workhorse.internal.worker.pause.PartPausesIntegrationTests",
		name = "pausedTypeWaitsWhileOthersGoOnAndKeepsItsOrder")
@SelectMethod(typeName = "dev.workhorse.internal.worker.pause.PartPausesIntegrationTests",
		name = "handlerPausesItsKeyWithoutUsingAnAttempt")
@SelectMethod(typeName = "dev.workhorse.DefaultConcurrencyKeysIntegrationTests",
		name = "failureJobAndRedriveKeepTheKeyOfTheirOriginal")
@SelectMethod(typeName = "dev.workhorse.internal.operations.attention.IssueWatchIntegrationTests",
		name = "issuesOfTheApiStayLive")
@SelectMethod(typeName = "dev.workhorse.internal.worker.poll.DueBacklogIntegrationTests",
		name = "backlogsHaveStalledOnlyWhileNoNodeMakesThemReady")
@SelectMethod(typeName = "dev.workhorse.internal.wakeup.BusyQueueIntegrationTests",
		name = "alikeWorkersClaimInRotationAndRunEachJobOnce")
class ContractTests {

}
