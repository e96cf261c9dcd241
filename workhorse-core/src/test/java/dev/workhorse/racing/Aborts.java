package dev.workhorse.racing;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.racing.Change.Kind;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * Aborts and releases, while the handlers return. Their jobs have a queue of their own,
 * because an abort repeats work and a release lifts limits.
 */
final class Aborts implements Feature {

	private static final String QUEUE = "aborted";

	/** {@link Handlers} checks that the writes of the second commit once. */
	private static final List<String> TYPES = List.of("aborted", "transactional-aborted");

	private static final String NO_ATTEMPT = "An abort uses no attempt, and loses no job";

	private static final String COUNTED = "An abort counts the attempts that it has ended";

	private static final String RELEASED = "A release that has found a handler is in the history of its job";

	private final Map<Work, Hang> hangs = new ConcurrentHashMap<>();

	private final Set<UUID> released = ConcurrentHashMap.newKeySet();

	private Round round;

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		this.round = round;
		node.workOn(QUEUE, Round.SLOTS)
			.handler(Handlers.handler(round, TYPES.get(0), (work, job) -> hang(work)).maxAttempts(1))
			.handler(Handlers.handler(round, TYPES.get(1), (work, job) -> {
				round.application.update("insert into effect values (?)", job.jobId());
				hang(work);
			}).inTransaction().maxAttempts(1));
	}

	private void hang(Work work) {
		Hang hang = this.hangs.get(work);
		hang.begun().countDown();
		Time.await(hang.over());
		Time.spend(work.millis());
	}

	@Override
	public void beforeMove(Caller caller) {
		if (!caller.oneIn(50)) {
			return;
		}
		String type = caller.pick(TYPES);
		Request request = new Request(this.round.work(caller.random, 0), type, QUEUE, type);
		Hang hang = new Hang(new CountDownLatch(1), new CountDownLatch(1));
		this.hangs.put(request.work, hang);
		caller.withoutTransaction().enqueue("enqueue", List.of(request), Request::toEnqueue);
		Time.await(hang.begun());
		if (caller.oneIn(3)) {
			hang.over().countDown();
		}
		// A rollback could not give a handler its session back.
		Caller operator = (type.equals(TYPES.get(0))) ? caller : caller.withoutTransaction();
		new Selection(QUEUE, type).apply(operator, "abort", BulkAction.abort());
		if (caller.oneIn(2)) {
			hang.over().countDown();
		}
		Call release = caller.call("release handler", request.job,
				(node) -> node.jobs().releaseLingeringHandlers(request.job, Caller.AUDIT));
		hang.over().countDown();
		if (release.committed && Boolean.TRUE.equals(release.result)) {
			this.released.add(request.job);
		}
	}

	@Override
	public void check(History history, Verdict verdict) {
		for (Call call : history.calls("abort")) {
			List<Change> changes = history.changes((change) -> call.equals(change.call()) && change.is(Kind.READY));
			if (call.committed && call.result instanceof BulkProgress progress) {
				verdict.require(progress.applied() == changes.size(), COUNTED, call);
			}
			for (Change change : changes) {
				UUID job = change.job();
				verdict.require(history.has(job, Kind.CANCELLED, Kind.PURGED) || hasSucceededAtOnce(job), NO_ATTEMPT,
						call, job);
			}
		}
		for (UUID job : this.released) {
			verdict.require(history.has(job, Kind.CANCELLED, Kind.PURGED) || hasOneRelease(job), RELEASED, job, job);
		}
	}

	private boolean hasOneRelease(UUID job) {
		return this.round.database.jdbc()
			.queryForObject(
					"select count(*) = 1 from workhorse.job_event where job_id = ? and kind = 'handler-released'",
					Boolean.class, job);
	}

	private boolean hasSucceededAtOnce(UUID job) {
		return this.round.database.jdbc()
			.queryForObject(
					"select count(*) = 1 from workhorse.job_outcome where job_id = ? and state = 'succeeded' and attempt = 1",
					Boolean.class, job);
	}

	@Override
	public List<String> expected() {
		return List.of(NO_ATTEMPT, COUNTED, RELEASED);
	}

	private record Hang(CountDownLatch begun, CountDownLatch over) {
	}

}
