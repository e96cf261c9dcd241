package dev.workhorse.internal.wakeup;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests who receives each wake-up, and in which order.
 */
class WakeUpsTests {

	private static final UUID JOB = UUID.randomUUID();

	private final WakeUps wakeUps = new WakeUps();

	private final List<String> calls = new ArrayList<>();

	private boolean startsHere;

	@BeforeEach
	void connect() {
		this.wakeUps.connectOtherNodes(spy(OtherNodes.class, "others"));
		this.wakeUps.connectQueues(spy(QueueHints.class, "queues"));
		this.wakeUps.connectRunningJobs(spy(RunningJobRequests.class, "running"));
		this.wakeUps.connectLocalWorker(spy(LocalWorker.class, "worker"));
	}

	@Test
	void otherNodesHearOfJobsOnlyIfThisNodeCannotStartThem() {
		Runnable ready = () -> this.wakeUps.jobsReady("q", List.of("work"));
		Runnable freed = () -> this.wakeUps.concurrencyCapacityFreed("q", JOB, "key");
		assertCalls(ready, "worker.dispatchLocally", "queues.onReady", "others.announceReady");
		assertCalls(freed, "worker.dispatchLocally", "queues.onFreed", "others.announceReady");
		this.startsHere = true;
		assertCalls(ready, "worker.dispatchLocally", "queues.onReady");
		assertCalls(freed, "worker.dispatchLocally", "queues.onFreed");
	}

	@Test
	void hintsForAllNodesGoToOtherNodesFirst() {
		assertCalls(() -> this.wakeUps.announceDueJob("q", 0), "others.announceReady", "queues.onReady");
		assertCalls(() -> this.wakeUps.broadcastKeyBelowLimit("q", "key"), "others.announceReady", "queues.onFreed");
		assertCalls(() -> this.wakeUps.jobsRemovedFromQueues(ScanHint.WHOLE_QUEUE), "others.announceRemoved",
				"queues.onRemoved");
		assertCalls(this.wakeUps::jobSignalled, "others.announceSignal", "queues.onScheduled");
		assertCalls(this.wakeUps::dependenciesChanged, "others.announceSignal", "queues.onScheduled");
		assertCalls(this.wakeUps::pauseChanged, "others.announceSignal", "queues.onPauseChange");
		assertCalls(this.wakeUps::eventEmitted, "others.announceEvent", "queues.onEvent");
		assertCalls(this.wakeUps::revokeClaimsAhead, "others.revokeClaimsAhead", "queues.onClaimsAheadRevoked");
		assertCalls(() -> this.wakeUps.callerAwaitsResult(JOB), "others.flush", "worker.onAwaited");
	}

	@Test
	void requestsAboutRunningJobsStayOnThisNode() {
		assertCalls(() -> this.wakeUps.jobSuperseded(JOB), "worker.onSuperseded", "running.onSuperseded");
		assertCalls(() -> this.wakeUps.cancelRequested(JOB, true), "running.onCancelRequested");
		assertCalls(() -> this.wakeUps.jobDataErased(JOB), "running.onErased");
	}

	@Test
	void scheduledJobIsAnnouncedOnlyByOneOfSeveralStores() {
		assertCalls(() -> this.wakeUps.announceDueJob("q", 1), "queues.onScheduled");
		this.wakeUps.connectIdleness(new Idleness(this.wakeUps));
		assertCalls(() -> this.wakeUps.announceDueJob("q", 1), "others.announceChange", "queues.onScheduled");
	}

	@Test
	void hintsOfOtherNodesAreReadByTheirReleasedLabelsAndNotSentBack() {
		assertCalls(
				() -> Stream.of("ready", "hurry", "removed", "events", "echo", "recall", "signal", "change")
					.forEach((label) -> this.wakeUps.receive(Hint.parse("node:" + label + " q"))),
				"queues.onReady", "queues.onFlush", "queues.onRemoved", "queues.onEvent", "queues.onClaimsAheadRevoked",
				"queues.onScheduled");
	}

	@Test
	void firstLimitOfAKeyReachesTheQueuesOfAllNodes() {
		assertCalls(this.wakeUps::firstKeyLimitSet, "others.announceFirstKeyLimit", "queues.onFirstKeyLimit");
		assertCalls(() -> this.wakeUps.receive(Hint.parse(new Hint(Hint.Kind.FIRST_KEY_LIMIT).message("node"))),
				"queues.onFirstKeyLimit");
	}

	@Test
	void stoppedWorkerHearsNothing() {
		this.wakeUps.disconnectWorker();
		assertCalls(() -> this.wakeUps.jobsReady("q", List.of("work")), "others.announceReady");
		assertCalls(() -> this.wakeUps.jobSuperseded(JOB));
	}

	private void assertCalls(Runnable wakeUp, String... expected) {
		this.calls.clear();
		wakeUp.run();
		assertThat(this.calls).containsExactly(expected);
	}

	private <T> T spy(Class<T> type, String name) {
		return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, (spy, method, args) -> {
			this.calls.add(name + "." + method.getName());
			return (method.getReturnType() == boolean.class) ? this.startsHere : null;
		}));
	}

}
