package dev.workhorse.racing;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.WaitTimeoutException;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.workflow.Question;
import dev.workhorse.workflow.SignalOutcome;

/**
 * An answer races with another answer, with a cancellation, or with the timeout of its
 * question. The handler gets the one answer that was accepted, or else the timeout.
 */
final class Questions implements Feature {

	private static final String CALL = "answer";

	private static final String PATIENT = "question";

	private static final String HASTY = "hasty-question";

	private static final String TIMED_OUT = "timed out";

	private static final String ONE_ANSWER = "A question accepts one answer, and replays only that";

	private static final String RECEIVED = "A handler gets the accepted answer, and times out only without one";

	private static final String NOT_LATE = "No answer is accepted after a timeout or a cancellation";

	private static final String TWO_ANSWERS = "two answers at once";

	private static final String ACROSS_A_CANCELLATION = "an answer during a cancellation";

	/** Not expected, because a busy machine is too slow for so short a timeout. */
	private static final String ACROSS_THE_TIMEOUT = "an answer that commits after the timeout";

	/** How often to look for a new question. Its queue may be paused. */
	private static final int LOOKS = 20;

	private final Set<UUID> jobs = ConcurrentHashMap.newKeySet();

	private final Collection<Answer> answers = new ConcurrentLinkedQueue<>();

	private final Collection<Map.Entry<UUID, String>> received = new ConcurrentLinkedQueue<>();

	/** What the next caller does while an answer has yet to commit. */
	private final Queue<Consumer<Caller>> rivals = new ConcurrentLinkedQueue<>();

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		node.handler(Handlers.handler(round, PATIENT, (work, job) -> ask(job, Duration.ofHours(1))))
			.handler(Handlers.handler(round, HASTY, (work, job) -> ask(job, Duration.ofMillis(150))));
	}

	private void ask(JobContext job, Duration timeout) {
		try {
			this.received.add(Map.entry(job.jobId(), job.ask("approval", "May I?", String.class, timeout)));
		}
		catch (WaitTimeoutException ex) {
			this.received.add(Map.entry(job.jobId(), TIMED_OUT));
		}
	}

	@Override
	public List<Move> moves() {
		return List.of(new Move(CALL, 2, this::race));
	}

	private void race(Caller caller) {
		// Its work never fails, because a retry would ask anew after a timeout.
		Request request = new Request(caller.round.work(caller.random, 0), (caller.oneIn(3)) ? HASTY : PATIENT,
				Round.FREE, caller.pick(Caller.TAGS));
		Caller racer = caller.fork();
		racer.withoutTransaction().enqueue("enqueue a question", List.of(request), Request::toEnqueue);
		UUID job = request.job;
		if (job != null) {
			this.jobs.add(job);
			awaitQuestion(racer, job).ifPresent((question) -> race(racer, job, question, request.type.equals(HASTY)));
		}
	}

	private void race(Caller caller, UUID job, Question question, boolean hasty) {
		String other = caller.pick(List.of("yes", "no", "no"));
		if (hasty) {
			// long enough for a poll to wake the job
			Duration left = Duration.between(Instant.now(), question.until());
			answer(caller.stayingOpen(left.abs().plusMillis(120)), job, question, "yes");
		}
		else {
			this.rivals.add((caller.oneIn(2)) ? (rival) -> answer(rival, job, question, other)
					: (rival) -> rival.call("cancel", job, (node) -> node.jobs().cancel(job, Caller.AUDIT)));
			answer(caller.stayingOpen(Duration.ofMillis(40)), job, question, "yes");
		}
		// as after a lost reply, or a rollback
		answer(caller.withoutTransaction(), job, question, "yes");
	}

	private static Optional<Question> awaitQuestion(Caller caller, UUID job) {
		Optional<Question> question = Optional.empty();
		for (int look = 0; look < LOOKS && question.isEmpty(); look++) {
			Time.spend(10);
			question = caller.node().workflows().question(job);
		}
		return question;
	}

	private void answer(Caller caller, UUID job, Question question, String value) {
		Call call = caller.call(CALL, job + ": " + value,
				(node) -> node.workflows().answer(question.id(), value, Caller.AUDIT));
		this.answers.add(new Answer(job, Time.of(question.until()), value, call));
	}

	@Override
	public void beforeMove(Caller caller) {
		Consumer<Caller> rival = this.rivals.poll();
		if (rival != null) {
			rival.accept(caller);
		}
	}

	// An answered question is not open, so this hides no lost wake-up.
	@Override
	public void unblock(Caller caller) {
		this.jobs.forEach((job) -> caller.node()
			.workflows()
			.question(job)
			.ifPresent((question) -> answer(caller, job, question, "at last")));
	}

	@Override
	public void check(History history, Verdict verdict) {
		for (UUID job : this.jobs) {
			List<Answer> given = this.answers.stream().filter((answer) -> answer.job().equals(job)).toList();
			List<Answer> accepted = given.stream().filter((answer) -> answer.was(SignalOutcome.ACCEPTED)).toList();
			String expected = (accepted.isEmpty()) ? TIMED_OUT : accepted.get(0).value();
			for (Answer answer : given) {
				verdict.require(
						accepted.size() <= 1
								&& (!answer.was(SignalOutcome.REPLAYED) || answer.value().equals(expected)),
						ONE_ANSWER, given, job);
			}
			this.received.stream()
				.filter((entry) -> entry.getKey().equals(job))
				.forEach((entry) -> verdict.require(entry.getValue().equals(expected), RECEIVED,
						entry.getValue() + " after " + given, job));
			accepted.forEach((answer) -> checkAccepted(history, verdict, answer, given));
		}
	}

	private static void checkAccepted(History history, Verdict verdict, Answer answer, List<Answer> given) {
		Call call = answer.call();
		List<Call> cancellations = history.calls("cancel")
			.stream()
			.filter((cancel) -> cancel.arguments.equals(answer.job().toString()))
			.toList();
		verdict.require(
				call.start < answer.until() && cancellations.stream().noneMatch((cancel) -> cancel.end < call.start),
				NOT_LATE, call, answer.job());
		if (given.stream().anyMatch((other) -> !other.equals(answer) && answer.overlaps(other.call()))) {
			verdict.saw(TWO_ANSWERS);
		}
		if (cancellations.stream().anyMatch(answer::overlaps)) {
			verdict.saw(ACROSS_A_CANCELLATION);
		}
		if (history.runs(answer.job()).stream().anyMatch((run) -> answer.until() < run.start && run.end < call.end)) {
			verdict.saw(ACROSS_THE_TIMEOUT);
		}
	}

	@Override
	public List<String> expected() {
		return List.of(ONE_ANSWER, RECEIVED, NOT_LATE, TWO_ANSWERS, ACROSS_A_CANCELLATION);
	}

	private record Answer(UUID job, long until, String value, Call call) {

		boolean was(SignalOutcome outcome) {
			return this.call.committed && this.call.result == outcome;
		}

		boolean overlaps(Call other) {
			return this.call.start < other.end && other.start < this.call.end;
		}

	}

}
