package dev.workhorse.internal.durable;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.handler.LeaseLostException;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.durable.WaitRequest.AskedQuestion;
import dev.workhorse.internal.durable.WaitRequest.AwaitedEvent;
import dev.workhorse.internal.durable.WaitRequest.WaitTime;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code ask} for one attempt. A question is a wait for a signal whose name
 * has the question's id, so its answer can end no other wait. Only the handler's thread
 * uses this class.
 */
final class QuestionSteps {

	private static final SqlStatement FIND_QUESTIONS = SqlStatement.load(QuestionSteps.class, "find-questions.sql");

	private static final SqlStatement CLOSE_QUESTION = SqlStatement.load(QuestionSteps.class, "close-question.sql");

	/** How long to wait for the commit of an answer that came just in time. */
	private static final WaitTime UNTIL_COMMIT = new WaitTime(Duration.ofSeconds(1), null);

	private final DurableExecution durable;

	private final AttemptSteps steps;

	private final EventSteps events;

	private final Lease lease;

	/** The stored questions that this run is about to reach. */
	private Map<String, AskedQuestion> questionsByName = Map.of();

	QuestionSteps(DurableExecution durable, AttemptSteps steps, EventSteps events) {
		this.durable = durable;
		this.steps = steps;
		this.events = events;
		this.lease = steps.scope().lease();
	}

	<T extends @Nullable Object> T ask(String name, @Nullable Object question, Class<T> type, Duration timeout) {
		this.steps.checkMaySuspend();
		Duration delay = WaitTime.checkDelay("timeout", timeout);
		this.steps.beginStep(name);
		Step known = this.steps.rules().findOrBeginNew(name, StepKind.QUESTION);
		this.steps.warnOfWritesBeforeWait(name, known != null);
		if (known == null) {
			AskedQuestion asked = new AskedQuestion(UUID.randomUUID(), this.durable.questions().write(question));
			throw this.steps.suspend(WaitRequest.of(StepKind.EVENT, name, this.steps.storedSteps().nextSeq(),
					new WaitTime(delay, null), answerTo(asked, type)), this.steps.wouldRollbackLoseWork());
		}
		AskedQuestion asked = findQuestion(known);
		if (!this.durable.questions().isSame(question, asked.json())) {
			throw this.steps.rules().halts().hold(Hold.atOtherQuestion(name));
		}
		return this.events.readEvent("answer",
				(known.ended()) ? known : awaitAnswer(known, answerTo(asked, type), type), type);
	}

	private AwaitedEvent answerTo(AskedQuestion question, Class<?> type) {
		return new AwaitedEvent(Bounds.signalEvent(this.lease.jobId(), "question/" + question.id()), "{}",
				this.durable.answerSchema(type), question);
	}

	private AskedQuestion findQuestion(Step step) {
		if (!this.questionsByName.containsKey(step.name())) {
			this.questionsByName = this.durable.transaction()
				.onConfirmedPrimary()
				.query(FIND_QUESTIONS,
						this.lease.values()
							.addValue("seq", step.seq())
							.addValue("max_bytes", HeapShare.MAX_STEP_VALUE_BYTES),
						QuestionSteps::readQuestion)
				.stream()
				.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
		}
		// An erasure deletes the questions.
		return Optional.ofNullable(this.questionsByName.get(step.name()))
			.orElseThrow(() -> new LeaseLostException("question '%s'".formatted(step.name())));
	}

	private static Map.Entry<String, AskedQuestion> readQuestion(ResultSet row, int index) throws SQLException {
		return Map.entry(row.getString("name"),
				new AskedQuestion(row.getObject("question_id", UUID.class), row.getString("question")));
	}

	private Step awaitAnswer(Step open, AwaitedEvent answer, Class<?> type) {
		boolean hasWorkToLose = this.steps.wouldRollbackLoseWork();
		Boolean closed = close(open);
		Step ended = this.steps.underLease(() -> this.durable.events()
			.tryToEndWait(this.lease, open.name(), open.seq(), answer, type, Boolean.TRUE.equals(closed)));
		if (ended == null) {
			WaitTime time = (closed != null) ? UNTIL_COMMIT : new WaitTime(null, open.until());
			throw this.steps.suspend(WaitRequest.of(StepKind.EVENT, open.name(), open.seq(), time, answer),
					hasWorkToLose);
		}
		this.steps.storedSteps().end(ended);
		return ended;
	}

	/**
	 * Keep further answers out if the question's time is over.
	 * @return {@code null} if it is not over, and false if an answer has yet to commit
	 */
	private @Nullable Boolean close(Step open) {
		return this.durable.transaction()
			.write("store a step",
					(session) -> session.jdbc()
						.query(CLOSE_QUESTION, this.lease.values().addValue("name", open.name()),
								(row, index) -> Optional.ofNullable(row.getObject("closed", Boolean.class))))
			.stream()
			.flatMap(Optional::stream)
			.findFirst()
			.orElse(null);
	}

}
