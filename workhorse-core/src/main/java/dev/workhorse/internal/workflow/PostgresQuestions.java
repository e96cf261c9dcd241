package dev.workhorse.internal.workflow;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import dev.workhorse.internal.answer.AnswerSchema;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.job.EnqueueSettings;
import dev.workhorse.internal.job.PayloadText;
import dev.workhorse.internal.json.JsonDifference;
import dev.workhorse.internal.json.JsonEquivalence;
import dev.workhorse.internal.key.KeyDigest;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.key.KeySpace;
import dev.workhorse.internal.key.KeyWait;
import dev.workhorse.internal.key.RetryRounds;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.sql.TimeOrderedIds;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.observation.RequestOutcome;
import dev.workhorse.operations.Audit;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.workflow.AnswerRefusedException;
import dev.workhorse.workflow.AnswerRefusedException.Reason;
import dev.workhorse.workflow.Question;
import dev.workhorse.workflow.SignalOutcome;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds and answers the questions of jobs. An answer is stored as the signal that its
 * question waits for, so the handler validates and receives it like any signal.
 */
public final class PostgresQuestions {

	private static final SqlStatement FIND_OPEN_QUESTION = SqlStatement.load(PostgresQuestions.class,
			"find-open-question.sql");

	private static final SqlStatement FIND_QUESTION = SqlStatement.load(PostgresQuestions.class, "find-question.sql");

	private static final SqlStatement STORE_ANSWER = SqlStatement.load(PostgresQuestions.class, "store-answer.sql");

	/** The name of the value in errors. */
	private static final String FIELD = "answer";

	private final CallerTransaction transaction;

	private final PayloadCodec codec;

	private final PayloadText payloads;

	private final JsonEquivalence equivalence;

	private final KeyWait keyLockWait;

	private final KeyHasher hasher;

	private final WakeUps wakeUps;

	private final Listeners listeners;

	private final TimeOrderedIds ids = new TimeOrderedIds();

	public PostgresQuestions(CallerTransaction transaction, EnqueueSettings settings, PayloadCodec codec,
			KeyHasher hasher, WakeUps wakeUps, Listeners listeners) {
		this.transaction = transaction;
		this.codec = codec;
		this.payloads = new PayloadText(codec, FIELD,
				Math.min(PostgresSignals.MAX_PAYLOAD_BYTES, settings.maxPayloadBytes()));
		this.equivalence = new JsonEquivalence(codec);
		this.keyLockWait = new KeyWait(settings.keyWait());
		this.hasher = hasher;
		this.wakeUps = wakeUps;
		this.listeners = listeners;
	}

	Optional<Question> findOpen(UUID jobId) {
		MapSqlParameterSource values = new MapSqlParameterSource("job_id", Bounds.required("jobId", jobId));
		return this.transaction.query(FIND_OPEN_QUESTION, values, this::readOpen).stream().findFirst();
	}

	private Question readOpen(ResultSet row, int index) throws SQLException {
		return new OpenQuestion(row.getObject("question_id", UUID.class), row.getString("name"),
				row.getString("question"), row.getString("answer_schema"), SqlValues.instant(row, "until"), this.codec);
	}

	SignalOutcome answer(UUID questionId, @Nullable Object value, Audit audit) {
		this.transaction.requireWritable("answer a question");
		Bounds.required("questionId", questionId);
		AuditValues.require(audit);
		String written = this.payloads.writeStorable(value);
		Answer answer = new Answer(questionId, value, written, this.payloads.exactJson(value, written, () -> false),
				audit);
		StoredQuestion before = this.transaction.execute((session) -> storeOrReplay(session, answer));
		boolean replayed = before.answer() != null;
		this.transaction.afterCommit(
				() -> notifyWorkerAndListeners(before, (replayed) ? RequestOutcome.REPLAYED : RequestOutcome.ACCEPTED));
		return (replayed) ? SignalOutcome.REPLAYED : SignalOutcome.ACCEPTED;
	}

	/**
	 * Store an answer, unless its question has an equal one. If the question closes
	 * between the check and the write, the next round finds out why.
	 * @return the question as it was before
	 */
	private StoredQuestion storeOrReplay(Session session, Answer answer) {
		for (int round = 0; round < RetryRounds.MAX_ROUNDS_PER_CALL; round++) {
			StoredQuestion question = find(session, answer.questionId());
			if (question.answer() != null) {
				requireSameAnswer(question, answer, question.answer());
				return question;
			}
			question.requireAccepts(answer);
			if (store(session, answer)) {
				return question;
			}
		}
		throw RetryRounds.exhaustedException(answer.describeQuestion(), "call");
	}

	private static StoredQuestion find(Session session, UUID questionId) {
		return session.jdbc()
			.query(FIND_QUESTION, new MapSqlParameterSource("question_id", questionId), StoredQuestion::read)
			.stream()
			.findFirst()
			.orElseThrow(() -> new AnswerRefusedException(questionId, Reason.UNKNOWN_QUESTION));
	}

	private void requireSameAnswer(StoredQuestion question, Answer answer, String earlier) {
		if (!JsonDifference.between(earlier, answer.json(), 1).isEmpty()
				&& !this.equivalence.matches(answer.value(), answer.json(), earlier)) {
			notifyWorkerAndListeners(question, RequestOutcome.CONFLICT);
			throw new AnswerRefusedException(answer.questionId(), Reason.CONFLICT);
		}
	}

	// The question's id is the signal's key, so one of concurrent answers wins.
	private boolean store(Session session, Answer answer) {
		KeyDigest key = this.hasher.digest(KeySpace.SIGNAL, List.of(answer.questionId().toString()));
		MapSqlParameterSource values = AuditValues.of(answer.audit())
			.addValue("id", this.ids.next())
			.addValue("question_id", answer.questionId())
			.addValue("payload", answer.json())
			.addValue("key_hash", key.bytes(), Types.BINARY);
		return this.keyLockWait.runWithWaitLimit(session, List.of(key), answer::describeQuestion,
				() -> session.jdbc()
					.queryOne(STORE_ANSWER, values.addValue("max_wait", session.lockTimeoutSetting(), Types.VARCHAR),
							(row, index) -> row.getBoolean("stored")));
	}

	private void notifyWorkerAndListeners(StoredQuestion question, RequestOutcome outcome) {
		if (outcome == RequestOutcome.ACCEPTED) {
			this.wakeUps.jobSignalled();
		}
		this.listeners.tell((listener) -> listener.onSignal(question.jobId(), question.name(), outcome));
	}

	/**
	 * An answer that a caller gives.
	 *
	 * @param questionId its question
	 * @param value the caller's object
	 * @param written the JSON of the application's mapper, which the schema describes
	 * @param json the JSON to store
	 * @param audit who answers, and why
	 */
	private record Answer(UUID questionId, @Nullable Object value, String written, String json, Audit audit) {

		String describeQuestion() {
			return "Question " + this.questionId;
		}

	}

	private record StoredQuestion(UUID jobId, String name, @Nullable String answerSchema, @Nullable String answer,
			String state) {

		static StoredQuestion read(ResultSet row, int index) throws SQLException {
			return new StoredQuestion(row.getObject("job_id", UUID.class), row.getString("name"),
					row.getString("answer_schema"), row.getString("answer"), row.getString("state"));
		}

		void requireAccepts(Answer given) {
			if (!this.state.equals("open")) {
				throw new AnswerRefusedException(given.questionId(), switch (this.state) {
					case "timed-out" -> Reason.TIMED_OUT;
					case "job-ended" -> Reason.JOB_ENDED;
					default -> Reason.WITHDRAWN;
				});
			}
			if (this.answerSchema != null) {
				AnswerSchema.fromStoredJson(this.answerSchema)
					.findProblem(FIELD, given.written())
					.ifPresent((problem) -> {
						throw problem.refusal();
					});
			}
		}

	}

	private record OpenQuestion(UUID id, String name, String content, @Nullable String answerSchema, Instant until,
			PayloadCodec codec) implements Question {

		@Override
		@SuppressWarnings("unchecked")
		public <T> @Nullable T content(Class<T> type) {
			return (T) this.codec.read(this.content, type);
		}

		// Omits the content, which may be personal data.
		@Override
		public String toString() {
			return "Question[id=%s, name=%s, until=%s]".formatted(this.id, this.name, this.until);
		}

	}

}
