package dev.workhorse.racing;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.racing.Change.Kind;
import dev.workhorse.racing.Feature.Move;
import dev.workhorse.runtime.WorkhorseBuilder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Postponements in every queue, and a queue whose provider goes down: its handlers and
 * operators pause it for a time, and its breaker opens. Nobody resumes it after the race.
 */
final class Outages implements Feature {

	private static final String QUEUE = "provider";

	private static final String TYPE = "postponing";

	private static final String NO_ATTEMPT = "A postponement uses no attempt";

	private static final String NOT_EARLY = "A postponed job waits for its delay";

	private static final String PAUSED = "No job is claimed before the end of a pause";

	private static final String BREAKER = "an open breaker";

	private static final Duration DELAY = Duration.ofMillis(60);

	private static final Duration PAUSE = Duration.ofMillis(300);

	private static final Duration OUTAGE = Duration.ofMillis(800);

	private final Collection<Start> starts = new ConcurrentLinkedQueue<>();

	private final Set<UUID> postponed = ConcurrentHashMap.newKeySet();

	/** The provider goes down only once, so that the waits between probes stay short. */
	private final AtomicLong downUntil = new AtomicLong();

	private volatile boolean sawBreaker;

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		HandlerDefinition handler = Handlers.handler(round, TYPE, this::call);
		node.workOn(QUEUE, 3)
			.pauseAfterFailures(QUEUE, 3)
			.handler((round.favouredType.contains("transactional")) ? handler.inTransaction() : handler);
	}

	private void call(Work work, JobContext job) {
		boolean ownQueue = job.queue().equals(QUEUE);
		boolean fails = ownQueue && Time.now() < this.downUntil.get();
		// once the provider is back, probes must succeed
		boolean postpones = (!ownQueue || this.downUntil.get() == 0) && !fails && this.postponed.add(job.jobId());
		this.starts.add(new Start(job.jobId(), job.attempt(), Time.now(), postpones));
		if (fails) {
			throw new Handlers.DrawnFailure();
		}
		if (postpones) {
			throw (ownQueue && work.number() % 4 == 0) ? RetryLaterException.pausingQueue("503", DELAY)
					: RetryLaterException.withoutAttempt("429", DELAY);
		}
	}

	@Override
	public List<Move> moves() {
		return List.of(new Move("enqueue for a provider", 2, this::enqueue), new Move("pause until", 1, Outages::pause),
				new Move("resume the provider", 1,
						(caller) -> caller.call("resume the provider", QUEUE, (node) -> node.jobs().resume(QUEUE))));
	}

	private void enqueue(Caller caller) {
		boolean goesDown = caller.oneIn(3)
				&& this.downUntil.compareAndSet(0, Time.now() + TimeUnit.MICROSECONDS.convert(OUTAGE));
		boolean ownQueue = goesDown || caller.oneIn(2);
		List<Request> requests = new ArrayList<>();
		for (Request drawn : caller.requests(caller.size())) {
			drawn.type = TYPE;
			requests.add((ownQueue) ? new Request(caller.round.work(caller.random, 0), TYPE, QUEUE, drawn.tag) : drawn);
		}
		caller.enqueue("enqueue for a provider", requests, Request::toEnqueue);
		lookForBreaker(caller);
	}

	// A call that has waited for a lock may find that its time has passed.
	private static void pause(Caller caller) {
		caller.call("pause until", QUEUE, (node) -> {
			Instant until = Instant.now().plus(PAUSE);
			try {
				node.jobs().pause(QUEUE, until, Caller.AUDIT);
			}
			catch (InvalidRequestException ex) {
				assertThat(until).isBeforeOrEqualTo(Instant.now());
			}
			return until;
		});
	}

	@Override
	public void unblock(Caller caller) {
		lookForBreaker(caller);
	}

	private void lookForBreaker(Caller caller) {
		if (caller.node().jobs().pauses().stream().anyMatch((pause) -> pause.nextProbeAt() != null)) {
			this.sawBreaker = true;
		}
	}

	@Override
	public void check(History history, Verdict verdict) {
		if (this.sawBreaker) {
			verdict.saw(BREAKER);
		}
		Map<UUID, Start> previous = new HashMap<>();
		for (Start start : this.starts) {
			Start before = previous.put(start.job(), start);
			if (before != null && before.postpones()) {
				verdict.require(start.attempt() == before.attempt(), NO_ATTEMPT, start, start.job());
				verdict.require(start.at() >= before.at() + TimeUnit.MICROSECONDS.convert(DELAY)
						|| DueTimes.wasMoved(history, start.job()), NOT_EARLY, start, start.job());
			}
		}
		history.calls("pause until").forEach((pause) -> checkPause(history, verdict, pause));
	}

	private static void checkPause(History history, Verdict verdict, Call pause) {
		long end = history.calls("pause until", "resume the provider")
			.stream()
			.filter((other) -> other.end > pause.start)
			.mapToLong((other) -> (other.result instanceof Instant until) ? Time.of(until) : other.start)
			.min()
			.orElseThrow();
		for (Change claim : history
			.changes((change) -> change.is(Kind.RUNNING) && change.transactionStart() > pause.end)) {
			if (history.requests(claim.job()).stream().anyMatch((request) -> request.queue.equals(QUEUE))) {
				verdict.require(claim.at() >= end, PAUSED, pause, claim.job());
			}
		}
	}

	@Override
	public List<String> expected() {
		return List.of(NO_ATTEMPT, NOT_EARLY, PAUSED, BREAKER);
	}

	private record Start(UUID job, int attempt, long at, boolean postpones) {

	}

}
