package dev.workhorse.racing;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.operations.BulkAction;
import dev.workhorse.racing.Change.Kind;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Erasing jobs while their handlers store steps, progress and events. The invariants
 * check that an erased job has no data left, and no child or redrive that was overlooked.
 */
final class Erasures implements Feature {

	static final String CALL = "erase";

	static final String TYPE = "storing";

	private static final String REACHES_ALL = "An erasure reaches every selected job";

	private static final String FINAL = "Nothing changes an erased job";

	private static final String NO_EVENT = "An erased job has no event with data";

	private static final String RUNNING = "an erasure of a running job";

	private final Map<Call, Selection> selections = new ConcurrentHashMap<>();

	private Database database;

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		this.database = round.database;
		node.handler(Handlers.handler(round, TYPE, (work, job) -> {
			for (int step = 0; step < 3; step++) {
				job.progress(work);
				job.checkpoint("step " + step, UUID.class, () -> job.emit("stored", work));
				Time.spend(20);
			}
			TransactionTemplate transaction = new TransactionTemplate(
					new JdbcTransactionManager(Objects.requireNonNull(round.database.jdbc().getDataSource())));
			transaction.executeWithoutResult((status) -> job.effect("call", Object.class, () -> work));
		}));
	}

	@Override
	public List<Move> moves() {
		return List.of(new Move(CALL, 1, this::erase));
	}

	// Only one tag of a queue, so that other features keep their dead letters.
	private void erase(Caller caller) {
		List<Request> requests = caller.requests(1 + caller.random.nextInt(Round.SLICE));
		requests.forEach((request) -> request.type = TYPE);
		caller.enqueue("enqueue storing", requests, Request::toEnqueue);
		Request first = requests.get(0);
		Selection selection = new Selection(first.queue, first.tag, (caller.oneIn(3)) ? first.concurrencyKey : null);
		this.selections.put(selection.apply(caller, CALL, BulkAction.erase()), selection);
	}

	@Override
	public void check(History history, Verdict verdict) {
		for (Call call : history.calls(CALL)) {
			Selection selection = this.selections.get(call);
			for (Request request : history.onlyRequests()) {
				boolean selected = (selection != null) ? selection.includes(request)
						: call.arguments.equals(request.job.toString());
				if (request.call.end < call.start && selected) {
					long gone = history.next(request.job, 0, (change) -> change.is(Kind.ERASED, Kind.PURGED));
					verdict.require(gone <= call.end, REACHES_ALL, call, request.job);
				}
			}
		}
		List<UUID> emitters = this.database.jdbc()
			.queryForList("select emitted_by from workhorse.event where payload <> 'null'", UUID.class);
		for (Change erasure : history.changes((change) -> change.is(Kind.ERASED))) {
			UUID job = erasure.job();
			verdict.require(history.changes(job)
				.stream()
				.allMatch((change) -> change.at() < erasure.at() || change.transaction().equals(erasure.transaction())),
					FINAL, "", job);
			verdict.require(!emitters.contains(job), NO_EVENT, "", job);
			if (history.runs(job).stream().anyMatch((run) -> run.start < erasure.at() && erasure.at() < run.end)) {
				verdict.saw(RUNNING);
			}
		}
	}

	@Override
	public List<String> expected() {
		return List.of(REACHES_ALL, FINAL, NO_EVENT, RUNNING);
	}

}
