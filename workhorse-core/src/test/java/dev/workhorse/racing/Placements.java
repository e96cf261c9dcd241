package dev.workhorse.racing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.MoveOutcome;
import dev.workhorse.racing.Change.Kind;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Changing the queue and the priority of jobs. They move among the queues of
 * {@link OwnLimits}, whose rules judge them there, and a queue that no node serves.
 */
final class Placements implements Feature {

	private static final String UNSERVED = "plans-misspelt";

	private static final List<String> QUEUES = List.of(OwnLimits.PLAIN, OwnLimits.LIMITED, UNSERVED);

	private static final String ENQUEUE = "enqueue for a move";

	private static final String MOVE = "move";

	private static final String MOVE_ALL = "bulk move";

	private static final String LAST_MOVE = "last move";

	private static final String PRIORITIZE = "changePriority";

	private static final String PRIORITIZE_ALL = "bulk changePriority";

	private static final String CANCEL_ALL = "bulk cancel beside moves";

	private static final String REPEAT = "repeat a request after a move";

	private static final String ONLY_OPERATORS = "Only an operator changes the queue or priority of a job";

	private static final String NOT_RUNNING = "No running job moves";

	private static final String ANSWERS = "A move returns what it did";

	private static final String IN_QUEUE = "A bulk action skips the jobs that have left its queue";

	private static final String REPLAYS = "A repeat is a replay after a move";

	private static final String REFUSED = "a move of a running job";

	private final Map<Call, String> searchedQueues = new ConcurrentHashMap<>();

	private final Set<Request> keyed = ConcurrentHashMap.newKeySet();

	private Database database;

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		this.database = round.database;
	}

	@Override
	public List<Move> moves() {
		return List.of(new Move(ENQUEUE, 2, this::enqueue), new Move(MOVE, 1, this::move),
				new Move(PRIORITIZE, 1, this::prioritize), new Move(REPEAT, 1, this::repeat),
				new Move(MOVE_ALL, 1, (caller) -> bulk(caller, MOVE_ALL, BulkAction.moveTo(caller.pick(QUEUES)))),
				new Move(PRIORITIZE_ALL, 1,
						(caller) -> bulk(caller, PRIORITIZE_ALL, BulkAction.changePriorityTo(priority(caller)))),
				new Move(CANCEL_ALL, 1, (caller) -> bulk(caller, CANCEL_ALL, BulkAction.cancel())));
	}

	private static int priority(Caller caller) {
		return caller.random.nextInt(3);
	}

	private static EnqueueRequest withKey(Request request) {
		return request.toEnqueue(EnqueueOptions.idempotencyKey("moved-" + request.work.number()));
	}

	private void enqueue(Caller caller) {
		List<Request> requests = OwnLimits.requests(caller, caller.pick(QUEUES));
		this.keyed.addAll(requests);
		caller.enqueue(ENQUEUE, requests, Placements::withKey);
	}

	private void withJob(Caller caller, Consumer<UUID> action) {
		caller.recentJob(this.keyed::contains).ifPresent(action);
	}

	private void move(Caller caller) {
		String queue = caller.pick(QUEUES);
		if (caller.oneIn(2)) {
			withJob(caller, (job) -> move(caller, job, queue));
		}
		else {
			// races with the claim of the job
			UUID job = enqueueAtOnce(caller, OwnLimits.requests(caller, OwnLimits.PLAIN).subList(0, 1)).job;
			move(caller, job, OwnLimits.LIMITED);
		}
	}

	private static void move(Caller caller, UUID job, String queue) {
		caller.call(MOVE, job, (node) -> node.jobs().move(job, queue, Caller.AUDIT));
	}

	private void prioritize(Caller caller) {
		int priority = priority(caller);
		withJob(caller, (job) -> caller.call(PRIORITIZE, job,
				(node) -> node.jobs().changePriority(job, priority, Caller.AUDIT)));
	}

	private void repeat(Caller caller) {
		Request request = enqueueAtOnce(caller, OwnLimits.requests(caller, UNSERVED).subList(0, 1));
		EnqueueRequest again = withKey(request);
		move(caller, request.job, caller.pick(OwnLimits.QUEUES));
		caller.call(REPEAT, request.job, (node) -> {
			// A cancellation may have freed the key, and a repeat must not add a job.
			TransactionTemplate transaction = new TransactionTemplate(caller.round.transactionManager);
			transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
			return transaction.execute((status) -> {
				status.setRollbackOnly();
				return node.queue().enqueueWithResult(again.type(), again.payload(), again.options());
			});
		});
	}

	private void bulk(Caller caller, String name, BulkAction action) {
		String queue = caller.pick(QUEUES);
		if (caller.oneIn(2)) {
			bulkBehindAMove(caller, name, action);
		}
		else {
			this.searchedQueues.put(new Selection(queue, null).apply(caller, name, action), queue);
		}
	}

	/** Chance alone seldom moves a job between the count and the action. */
	private void bulkBehindAMove(Caller caller, String name, BulkAction action) {
		UUID job = enqueueAtOnce(caller, OwnLimits.requests(caller, UNSERVED)).job;
		BulkProgress count = caller.node().jobs().prepareBulk(action, JobSearch.of(JobFilter.all().inQueue(UNSERVED)));
		move(caller, job, caller.pick(OwnLimits.QUEUES));
		this.searchedQueues
			.put(caller.call(name, UNSERVED, (node) -> node.jobs().completeBulk(count.id(), Caller.AUDIT)), UNSERVED);
	}

	/**
	 * Enqueue without a transaction that could roll back, and return the first request.
	 */
	private Request enqueueAtOnce(Caller caller, List<Request> requests) {
		this.keyed.addAll(requests);
		caller.withoutTransaction().enqueue(ENQUEUE, requests, Placements::withKey);
		return requests.get(0);
	}

	@Override
	public void unblock(Caller caller) {
		this.database.jdbc()
			.queryForList("select job_id from workhorse.job_run where queue = ?", UUID.class, UNSERVED)
			.forEach((job) -> caller.call(LAST_MOVE, job,
					(node) -> node.jobs().move(job, OwnLimits.PLAIN, Caller.AUDIT)));
	}

	@Override
	public void check(History history, Verdict verdict) {
		List<Placement> placements = Placement.load(this.database, history);
		Map<UUID, Placement> last = new HashMap<>();
		Map<Call, Long> moved = new HashMap<>();
		for (Placement placement : placements) {
			Placement before = last.put(placement.job(), placement);
			if (before != null) {
				checkChange(verdict, before, placement);
				if (!before.queue().equals(placement.queue())) {
					moved.merge(placement.call(), 1L, Long::sum);
				}
			}
		}
		for (Call call : history.calls(MOVE, MOVE_ALL)) {
			long answer = (call.result instanceof BulkProgress progress) ? progress.applied()
					: (call.result == MoveOutcome.MOVED) ? 1 : 0;
			if (call.result == MoveOutcome.RUNNING) {
				verdict.saw(REFUSED);
			}
			verdict.require(answer == moved.getOrDefault(call, 0L), ANSWERS, call + " moved " + moved.get(call));
		}
		checkCancellations(history, verdict, placements);
		checkRepeats(history, verdict, placements);
	}

	private void checkChange(Verdict verdict, Placement before, Placement after) {
		Call call = after.call();
		String name = (call != null) ? call.name : "";
		boolean moved = !before.queue().equals(after.queue());
		boolean prioritized = before.priority() != after.priority();
		verdict.require(
				(!moved || List.of(MOVE, MOVE_ALL, LAST_MOVE).contains(name))
						&& (!prioritized || List.of(PRIORITIZE, PRIORITIZE_ALL).contains(name)),
				ONLY_OPERATORS, before + " became " + after, after.job());
		if (moved) {
			verdict.require(!"running".equals(after.oldState()), NOT_RUNNING, after, after.job());
		}
		if (call != null && this.searchedQueues.containsKey(call)) {
			verdict.require(before.queue().equals(this.searchedQueues.get(call)), IN_QUEUE, after, after.job());
		}
	}

	private void checkCancellations(History history, Verdict verdict, List<Placement> placements) {
		for (Change change : history.changes((each) -> each.is(Kind.CANCELLED, Kind.ASKED_TO_STOP)
				&& each.call() != null && each.call().name.equals(CANCEL_ALL))) {
			placements.stream()
				.filter((placement) -> placement.job().equals(change.job()) && placement.at() < change.at())
				.reduce((earlier, later) -> later)
				.ifPresent(
						(placement) -> verdict.require(placement.queue().equals(this.searchedQueues.get(change.call())),
								IN_QUEUE, placement, change.job()));
		}
	}

	private static void checkRepeats(History history, Verdict verdict, List<Placement> placements) {
		for (Call call : history.calls(REPEAT)) {
			UUID job = UUID.fromString(call.arguments);
			long queues = placements.stream()
				.filter((placement) -> placement.job().equals(job) && placement.at() < call.end)
				.map(Placement::queue)
				.distinct()
				.count();
			if (queues > 1 && history.next(job, 0, Change::isRemoval) > call.end) {
				EnqueueResult result = (EnqueueResult) call.result;
				verdict.require(result.outcome() == EnqueueOutcome.REPLAYED && result.jobId().equals(job), REPLAYS,
						call, job);
			}
		}
	}

	@Override
	public List<String> expected() {
		return List.of(NOT_RUNNING, REFUSED, ANSWERS, IN_QUEUE, REPLAYS);
	}

}
