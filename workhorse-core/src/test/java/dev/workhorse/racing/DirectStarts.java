package dev.workhorse.racing;

import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.racing.Change.Kind;

/**
 * Requests that claim their own jobs. The rules of the other features apply to these
 * claims as to any other.
 */
final class DirectStarts implements Feature {

	static final String CLAIMED = "Only a single request outside a transaction claims its job";

	private static final String NO_OVERTAKING = "A request claims its job only if the ready jobs have slots, too";

	private static final String PAUSED = "a request that could claim its job but for a pause";

	private static final String ASKED_TO_STOP = "a cancellation of a job that its request claimed";

	private static final String ERASED = "an erasure of a job that its request claimed";

	private static final String ALONE = "enqueue alone";

	private static final String URGENT = "enqueue urgent";

	/** One slot is for the new job, and one stays free. */
	private static final int MAX_SPARE_SLOTS = Round.SLOTS - 2;

	@Override
	public List<Move> moves() {
		return List.of(new Move(ALONE, 4, DirectStarts::enqueueAlone), new Move(URGENT, 1, (caller) -> {
			caller.enqueue(URGENT, requests(caller, 2 * Round.SLOTS),
					(request) -> request.toEnqueue(EnqueueOptions.withoutKey().priority(1)));
			enqueueAlone(caller);
		}), new Move("pause", 1, (caller) -> {
			caller.call("pause", Round.FREE, (node) -> node.jobs().pause(Round.FREE, Caller.AUDIT));
			enqueueAlone(caller);
			caller.withoutTransaction().call("resume", Round.FREE, (node) -> node.jobs().resume(Round.FREE));
		}));
	}

	private static void enqueueAlone(Caller caller) {
		List<Request> single = requests(caller, 1);
		EnqueueOptions.Schedulable options = (caller.oneIn(2)) ? EnqueueOptions.withoutKey()
				: EnqueueOptions.idempotencyKey("alone-" + single.get(0).work.number());
		caller.withoutTransaction().enqueue(ALONE, single, (request) -> request.toEnqueue(options));
		UUID job = single.get(0).job;
		if (job != null && caller.oneIn(4)) {
			caller.call("cancel", job, (node) -> node.jobs().cancel(job, Caller.AUDIT));
		}
		else if (job != null && caller.oneIn(4)) {
			caller.call(Erasures.CALL, job,
					(node) -> node.jobs().erase(JobSearch.all().among(List.of(job)), Caller.AUDIT));
		}
	}

	private static List<Request> requests(Caller caller, int count) {
		List<Request> requests = caller.requests(count);
		for (Request request : requests) {
			request.type = caller.pick(List.of("plain", "transactional", Erasures.TYPE));
			request.queue = Round.FREE;
			request.concurrencyKey = null;
		}
		return requests;
	}

	@Override
	public void check(History history, Verdict verdict) {
		for (Request request : history.requests()) {
			List<Change> changes = (request.created()) ? history.changes(request.job) : List.of();
			if (!changes.isEmpty() && changes.get(0).is(Kind.RUNNING)) {
				check(history, verdict, request, changes.get(0));
			}
		}
		if (history.calls(ALONE).stream().anyMatch((call) -> isPaused(history, call))) {
			verdict.saw(PAUSED);
		}
	}

	private static void check(History history, Verdict verdict, Request request, Change claim) {
		verdict.require(mayClaim(request), CLAIMED, "", request.job);
		UUID[] ready = history.onlyRequests()
			.stream()
			.filter((other) -> other.queue.equals(request.queue))
			.map((other) -> other.job)
			.filter((job) -> history.last(job, claim.at(), (change) -> true)
				.filter((change) -> change.is(Kind.READY) && change.visibleAt() < claim.transactionStart())
				// Other jobs go on while a pause has parked this one.
				.filter((change) -> !history.wasParkedBetween(job, change.at(), claim.at()))
				.isPresent())
			.toArray(UUID[]::new);
		if (request.queue.equals(Round.FREE) && ready.length > MAX_SPARE_SLOTS) {
			verdict.violation(NO_OVERTAKING, claim, List.of(ready));
		}
		if (history.has(request.job, Kind.ASKED_TO_STOP)) {
			verdict.saw(ASKED_TO_STOP);
		}
		if (history.has(request.job, Kind.ERASED)) {
			verdict.saw(ERASED);
		}
	}

	private static boolean mayClaim(Request request) {
		boolean dueAtOnce = request.delay.isZero() && request.runAt == null && !request.isLinked();
		return dueAtOnce && request.call.transaction.equals(Call.NO_TRANSACTION)
				&& !List.of(OrderedKeys.QUEUE, Limits.QUEUE).contains(request.queue)
				&& (request.key == null || request.key.mode() == Request.Mode.IDEMPOTENCY);
	}

	private static boolean isPaused(History history, Call call) {
		return history.calls("pause", "resume")
			.stream()
			.filter((control) -> control.arguments.equals(Round.FREE) && control.start < call.end)
			.reduce((earlier, later) -> later)
			.filter((last) -> last.name.equals("pause") && last.end < call.start)
			.isPresent();
	}

	@Override
	public List<String> expected() {
		return List.of(CLAIMED, PAUSED, ASKED_TO_STOP, ERASED);
	}

}
