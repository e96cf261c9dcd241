package dev.workhorse.racing;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.operations.PartPause;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.racing.Change.Kind;
import dev.workhorse.runtime.WorkhorseBuilder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Job types and concurrency keys that operators and handlers pause. After the race, only
 * the pauses without an end are resumed. A job that stays parked then waits for ever.
 */
final class Parts implements Feature {

	private static final String TYPE = "pausing";

	private static final String PAUSE = "pause a part";

	private static final String PAUSE_UNTIL = "pause a part until";

	private static final String RESUME = "resume a part";

	private static final String LIST = "list the paused parts";

	private static final String ENQUEUE = "enqueue for a handler that pauses";

	private static final String BY_OPERATOR = "No job is claimed while an operator pauses its part";

	private static final String BY_HANDLER = "No job is claimed while a handler pauses its part";

	private static final Duration LENGTH = Duration.ofMillis(150);

	private final Map<Call, QueuePart> parts = new ConcurrentHashMap<>();

	private final Set<UUID> postponed = ConcurrentHashMap.newKeySet();

	/** About when the latest pause that a handler has asked for ends. */
	private volatile Instant askedUntil = Instant.MIN;

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		HandlerDefinition handler = Handlers.handler(round, TYPE, this::call);
		node.handler((round.favouredType.contains("transactional")) ? handler.inTransaction() : handler);
	}

	private void call(Work work, JobContext job) {
		if (work.number() % 3 == 0 && this.postponed.add(job.jobId())) {
			this.askedUntil = Instant.now().plus(LENGTH);
			throw (work.number() % 2 == 0) ? RetryLaterException.pausingKey("429", LENGTH)
					: RetryLaterException.pausingType("503", LENGTH);
		}
	}

	@Override
	public List<Move> moves() {
		return List.of(new Move(PAUSE, 1, this::pause), new Move(PAUSE_UNTIL, 1, this::pauseUntil),
				new Move(RESUME, 2, this::resumeAny), new Move(ENQUEUE, 1, Parts::enqueue));
	}

	@Override
	public void beforeMove(Caller caller) {
		if (Instant.now().isBefore(this.askedUntil)) {
			list(caller);
		}
	}

	private static QueuePart draw(Caller caller) {
		String queue = caller.queue();
		String type = (caller.oneIn(2)) ? caller.round.favouredType : caller.pick(Handlers.TYPES);
		String key = "account-" + caller.random.nextInt(4);
		return caller.pick(List.of(QueuePart.ofType(queue, type), QueuePart.ofKey(queue, key),
				QueuePart.ofTypeAndKey(queue, type, key)));
	}

	private static String describe(QueuePart part) {
		return "%s/%s/%s".formatted(part.queue(), part.type(), part.concurrencyKey());
	}

	private void pause(Caller caller) {
		QueuePart part = draw(caller);
		this.parts.put(caller.call(PAUSE, describe(part),
				(node) -> node.jobs().partPauses().pause(part, Caller.AUDIT).isChanged()), part);
	}

	// A call that has waited for a lock may find that its time has passed.
	private void pauseUntil(Caller caller) {
		QueuePart part = draw(caller);
		this.parts.put(caller.call(PAUSE_UNTIL, describe(part), (node) -> {
			Instant until = Instant.now().plus(LENGTH);
			try {
				node.jobs().partPauses().pause(part, until, Caller.AUDIT);
			}
			catch (InvalidRequestException ex) {
				assertThat(until).isBeforeOrEqualTo(Instant.now());
			}
			return until;
		}), part);
	}

	private void resumeAny(Caller caller) {
		// The list depends on timing, so it must not change the caller's later draws.
		Caller resuming = caller.fork();
		List<PartPause> paused = list(resuming);
		resume(resuming, (paused.isEmpty()) ? draw(resuming) : resuming.pick(paused).part());
	}

	private void resume(Caller caller, QueuePart part) {
		this.parts.put(
				caller.call(RESUME, describe(part), (node) -> node.jobs().partPauses().resume(part, Caller.AUDIT)),
				part);
	}

	private static List<PartPause> list(Caller caller) {
		return listed(caller.withoutTransaction().call(LIST, "", (node) -> node.jobs().partPauses().list()));
	}

	private static List<PartPause> listed(Call call) {
		return (call.result instanceof List<?> pauses) ? pauses.stream().map(PartPause.class::cast).toList()
				: List.of();
	}

	private static void enqueue(Caller caller) {
		List<Request> requests = caller.requests(caller.size());
		for (Request request : requests) {
			request.type = TYPE;
			// also in the queue without limits
			request.concurrencyKey = "account-" + caller.random.nextInt(4);
		}
		caller.enqueue(ENQUEUE, requests, Request::toEnqueue);
	}

	@Override
	public void unblock(Caller caller) {
		list(caller).stream().filter((pause) -> pause.until() == null).forEach((pause) -> resume(caller, pause.part()));
	}

	@Override
	public void check(History history, Verdict verdict) {
		for (Call pause : history.calls(PAUSE, PAUSE_UNTIL)) {
			checkClaims(history, verdict, BY_OPERATOR, new Sighting(pause, this.parts.get(pause), Time.NEVER));
		}
		// A handler does not learn when its pause commits, but a list that has it does.
		for (Call list : history.calls(LIST)) {
			for (PartPause pause : listed(list)) {
				if (pause.source().equals("handler")) {
					checkClaims(history, verdict, BY_HANDLER, new Sighting(list, pause.part(), Time.of(pause.until())));
				}
			}
		}
	}

	private void checkClaims(History history, Verdict verdict, String rule, Sighting pause) {
		long end = history.calls(PAUSE_UNTIL, RESUME)
			.stream()
			.filter((other) -> this.parts.get(other).equals(pause.part()) && other.end > pause.call().start)
			.mapToLong((other) -> (other.result instanceof Instant until) ? Time.of(until) : other.start)
			.reduce(pause.until(), Math::min);
		for (Change claim : history
			.changes((change) -> change.is(Kind.RUNNING) && change.transactionStart() > pause.call().end)) {
			List<Request> requests = history.requests(claim.job());
			if (!requests.isEmpty() && requests.stream().allMatch(pause::covers)) {
				verdict.require(claim.at() >= end, rule, pause.call(), claim.job());
			}
		}
	}

	@Override
	public List<String> expected() {
		return List.of(BY_OPERATOR, BY_HANDLER);
	}

	/** A call after whose end everybody could see the pause of a part. */
	private record Sighting(Call call, QueuePart part, long until) {

		boolean covers(Request request) {
			String key = this.part.concurrencyKey();
			return this.part.queue().equals(request.queue)
					&& (this.part.type() == null || this.part.type().equals(request.type))
					&& (key == null || key.equals(request.concurrencyKey));
		}

	}

}
