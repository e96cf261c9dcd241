package dev.workhorse.racing;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.workflow.SignalWait;

/**
 * Jobs that wait for a signal. One signal wakes a job, whenever it is sent.
 */
final class Signals implements Feature {

	private static final String TYPE = "approval";

	private static final String RULE = "A job receives a signal that was sent to it";

	private final Set<UUID> signalled = ConcurrentHashMap.newKeySet();

	private final Map<UUID, String> received = new ConcurrentHashMap<>();

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		node.handler(Handlers.handler(round, TYPE, (work, job) -> this.received.put(job.jobId(),
				job.awaitSignal(TYPE, String.class, Duration.ofHours(1)))));
	}

	@Override
	public List<Move> moves() {
		return List.of(new Move("enqueue approvals", 1, (caller) -> {
			List<Request> requests = caller.requests(1 + caller.random.nextInt(2));
			requests.forEach((request) -> request.type = TYPE);
			caller.enqueue("enqueue approvals", requests, Request::toEnqueue);
		}), new Move("signal", 2, (caller) -> caller.recentJob((request) -> request.type.equals(TYPE))
			.ifPresent((job) -> signal(caller, job))));
	}

	private void signal(Caller caller, UUID job) {
		if (caller.call("signal", job, (node) -> node.workflows().signal(job, TYPE, job.toString())).committed) {
			this.signalled.add(job);
		}
	}

	@Override
	public void unblock(Caller caller) {
		for (SignalWait wait : caller.node().workflows().signalWaits(null, 100).items()) {
			// A second signal would hide a lost wake-up.
			if (wait.questionId() == null && !this.signalled.contains(wait.jobId())) {
				signal(caller, wait.jobId());
			}
		}
	}

	@Override
	public void check(History history, Verdict verdict) {
		this.received.forEach((job, value) -> verdict
			.require(this.signalled.contains(job) && value.equals(job.toString()), RULE, value, job));
	}

	@Override
	public List<String> expected() {
		return List.of(RULE);
	}

}
