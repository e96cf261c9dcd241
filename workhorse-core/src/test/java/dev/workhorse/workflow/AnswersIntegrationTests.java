package dev.workhorse.workflow;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import dev.workhorse.CoreDatabase;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.WaitTimeoutException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.OperatorWorkflows;
import dev.workhorse.internal.view.SentSignal;
import dev.workhorse.observation.RequestOutcome;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobSpan;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.workflow.AnswerRefusedException.Reason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for answering questions, under a clock that stands still.
 */
class AnswersIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2026-03-01T00:00:00Z"));

	private static final Duration TIMEOUT = Duration.ofDays(3);

	private static final Audit ADA = new Audit("ada", "within budget");

	private static final Decision FIVE = new Decision(5);

	private static final Decision NINE = new Decision(9);

	private final List<String> counted = new CopyOnWriteArrayList<>();

	/** The handler of "refund" asks as many questions as its payload says. */
	private final Workhorse node = database.builder()
		.manual()
		.maxAttempts(1)
		.handler(HandlerDefinition.of("refund", Integer.class, (rounds, job) -> {
			List<Integer> paid = new ArrayList<>();
			for (int round = 0; round < rounds; round++) {
				paid.add(job.ask("refund-" + round, new Refund("Grace", round), Decision.class, TIMEOUT).euros());
			}
			return paid.toString();
		}))
		.handler(HandlerDefinition.of("choose", Integer.class,
				(unused, job) -> job.ask("choose", "x".repeat(2_000), Set.class, TIMEOUT).size()))
		.handler(HandlerDefinition.of("listen", String.class,
				(signal, job) -> job.awaitSignal(signal, String.class, TIMEOUT)))
		.build();

	private final OperatorWorkflows workflows = Internals.of(database.builder().listener(new WorkhorseListener() {

		@Override
		public void onSignal(UUID jobId, String name, RequestOutcome outcome) {
			AnswersIntegrationTests.this.counted.add(name + " " + outcome);
		}

	}).build()).workflows();

	@BeforeEach
	void start() {
		this.node.start();
	}

	@AfterEach
	void stop() {
		this.node.stop(Duration.ZERO);
		this.node.jobs().purge("default", ADA);
	}

	@Test
	void questionIsFoundOnlyWhileItIsOpen() {
		UUID job = this.node.queue().enqueue("refund", 1);
		assertThat(this.workflows.question(job)).isEmpty();
		this.node.run(job);
		Question question = this.workflows.question(job).orElseThrow();
		assertThat(question.name()).isEqualTo("refund-0");
		assertThat(question.content(Refund.class)).isEqualTo(new Refund("Grace", 0));
		assertThat(question.content()).contains("\"Grace\"");
		assertThat(question.toString()).doesNotContain("Grace");
		assertThat(question.answerSchema()).contains("euros");
		assertThat(question.until()).isEqualTo(this.node.jobs().timeline(job).get(0).at().plus(TIMEOUT));
		this.workflows.answer(question.id(), FIVE, ADA);
		assertThat(this.workflows.question(job)).isEmpty();
		assertThat(this.workflows.signalWaits(null, 10).items()).isEmpty();
		assertThat(this.workflows.question(UUID.randomUUID())).isEmpty();
	}

	@Test
	void repeatAnswersNoLaterQuestionAndIsAReplayEvenAfterTheEnd() {
		UUID job = asking(2);
		UUID first = questionOf(job);
		assertThat(this.workflows.answer(first, FIVE, ADA)).isEqualTo(SignalOutcome.ACCEPTED);
		this.node.run(job);
		assertThat(this.workflows.answer(first, Map.of("euros", 5), ADA)).isEqualTo(SignalOutcome.REPLAYED);
		assertRefused(first, NINE, Reason.CONFLICT);
		this.workflows.answer(questionOf(job), NINE, ADA);
		assertThat(finish(job)).isEqualTo("[5, 9]");
		database.clock().advance(TIMEOUT);
		assertThat(this.workflows.answer(first, FIVE, ADA)).isEqualTo(SignalOutcome.REPLAYED);
		assertThat(this.counted).containsExactly("refund-0 ACCEPTED", "refund-0 REPLAYED", "refund-0 CONFLICT",
				"refund-1 ACCEPTED", "refund-0 REPLAYED");
	}

	@Test
	void repeatWithASetInAnotherOrderWritesNothing() {
		UUID job = this.node.queue().enqueue("choose", 0);
		this.node.run(job);
		UUID question = questionOf(job);
		this.workflows.answer(question, new LinkedHashSet<>(List.of("a", "b")), ADA);
		database.transaction().executeWithoutResult((status) -> {
			assertThat(this.workflows.answer(question, new LinkedHashSet<>(List.of("b", "a")), ADA))
				.isEqualTo(SignalOutcome.REPLAYED);
			assertThat(database.jdbc().queryForObject("select txid_current_if_assigned()", Long.class)).isNull();
		});
	}

	@Test
	void refusalsChangeNothingAndLeaveTheTransactionUsable() {
		UUID job = asking(1);
		UUID question = questionOf(job);
		database.transaction().executeWithoutResult((status) -> {
			assertRefused(job, FIVE, Reason.UNKNOWN_QUESTION);
			assertInvalid(() -> this.workflows.answer(question, Map.of("euros", "many"), ADA), "answer.euros");
			assertInvalid(() -> this.workflows.answer(question, null, ADA), "answer");
			assertInvalid(() -> this.workflows.answer(question, Map.of("euros", "x".repeat(65_536)), ADA), "answer");
			assertInvalid(() -> this.workflows.answer(question, FIVE, null), "audit");
			assertInvalid(() -> this.workflows.answer(null, FIVE, ADA), "questionId");
			assertThat(sent(job)).isEmpty();
			this.workflows.answer(question, FIVE, ADA);
			assertRefused(question, NINE, Reason.CONFLICT);
		});
		assertThat(finish(job)).isEqualTo("[5]");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void concurrentAnswerWaitsForTheFirstTransaction(boolean rollBack) {
		UUID job = asking(1);
		UUID question = questionOf(job);
		CompletableFuture<Object> second = database.transaction().execute((status) -> {
			this.workflows.answer(question, FIVE, ADA);
			CompletableFuture<Object> other = CompletableFuture
				.<Object>supplyAsync(() -> this.workflows.answer(question, NINE, ADA))
				.exceptionally((ex) -> ((AnswerRefusedException) ex.getCause()).reason());
			database.awaitLockWaiters(1);
			if (rollBack) {
				status.setRollbackOnly();
			}
			return other;
		});
		assertThat(second).succeedsWithin(Polling.TIMEOUT)
			.isEqualTo((rollBack) ? SignalOutcome.ACCEPTED : Reason.CONFLICT);
		assertThat(finish(job)).isEqualTo((rollBack) ? "[9]" : "[5]");
	}

	@Test
	void answerIsLateFromTheTimeoutOnAndARetryAsksANewQuestion() {
		UUID job = asking(1);
		UUID question = questionOf(job);
		database.clock().advance(TIMEOUT);
		assertThat(this.workflows.question(job)).isEmpty();
		assertRefused(question, FIVE, Reason.TIMED_OUT);
		assertThat(this.node.run(job).orElseThrow().error()).isInstanceOf(WaitTimeoutException.class);
		assertRefused(question, FIVE, Reason.TIMED_OUT);
		this.node.jobs().retry(job, "once", ADA);
		this.node.run(job);
		assertRefused(question, FIVE, Reason.UNKNOWN_QUESTION);
		this.workflows.answer(questionOf(job), NINE, ADA);
		assertThat(finish(job)).isEqualTo("[9]");
	}

	@Test
	void answerThatCommitsAfterTheTimeoutReachesTheHandler() {
		UUID job = asking(1);
		UUID question = questionOf(job);
		database.clock().advance(TIMEOUT.minusMillis(1));
		database.transaction().executeWithoutResult((status) -> {
			this.workflows.answer(question, FIVE, ADA);
			inOtherThread(() -> {
				database.clock().advance(Duration.ofSeconds(1));
				return this.node.run(job).orElseThrow();
			});
		});
		database.clock().advance(Duration.ofMinutes(5));
		assertThat(finish(job)).isEqualTo("[5]");
	}

	@Test
	void lateAnswerDoesNotWaitForTheTransactionThatTimesTheQuestionOut() {
		UUID question = questionOf(asking(1));
		database.clock().advance(TIMEOUT);
		database.transaction().executeWithoutResult((status) -> {
			database.jdbc().queryForList("select pg_advisory_xact_lock(hashtextextended(?, 0))", question.toString());
			inOtherThread(() -> assertRefused(question, FIVE, Reason.TIMED_OUT));
		});
	}

	@Test
	void questionOfAJobThatWasWokenEarlyIsListedAndAnswered() {
		UUID job = asking(1);
		UUID question = questionOf(job);
		this.node.jobs().runNow(job, ADA);
		assertThat(this.workflows.signalWaits(null, 10).items()).extracting(SignalWait::questionId)
			.containsExactly(question);
		this.workflows.answer(question, FIVE, ADA);
		assertThat(finish(job)).isEqualTo("[5]");
	}

	@Test
	void questionOfACancelledJobIsClosed() {
		UUID job = asking(1);
		UUID question = questionOf(job);
		database.jdbc().update("update workhorse.job_run set cancel_request = '{}' where job_id = ?", job);
		assertRefused(question, FIVE, Reason.JOB_ENDED);
		database.jdbc().update("update workhorse.job_run set cancel_request = null where job_id = ?", job);
		this.node.jobs().cancel(job, ADA);
		assertRefused(question, FIVE, Reason.JOB_ENDED);
		assertThat(this.workflows.question(job)).isEmpty();
	}

	@Test
	void questionThatChangedCodeHasLeftBehindIsClosed() {
		UUID job = asking(1);
		UUID question = questionOf(job);
		Workhorse changed = database.builder()
			.manual()
			.handler(HandlerDefinition.of("refund", Integer.class, (n, next) -> {
				next.stepsInAnyOrder();
				return next.ask("other", "Sure?", Boolean.class, TIMEOUT);
			}))
			.build();
		changed.start();
		changed.jobs().runNow(job, ADA);
		changed.run(job);
		changed.stop(Duration.ZERO);
		assertRefused(question, FIVE, Reason.WITHDRAWN);
		assertThat(this.workflows.question(job).map(Question::name)).contains("other");
		assertThat(this.workflows.signalWaits(null, 10).items()).extracting(SignalWait::step).containsExactly("other");
	}

	@Test
	void answerThatTheHandlerDiscardsLeavesTheQuestionOpen() {
		UUID job = asking(1);
		UUID question = questionOf(job);
		this.workflows.answer(question, Map.of("euros", -1), ADA);
		this.node.run(job);
		assertThat(questionOf(job)).isEqualTo(question);
		assertThat(this.workflows.answer(question, FIVE, ADA)).isEqualTo(SignalOutcome.ACCEPTED);
		assertThat(finish(job)).isEqualTo("[5]");
		assertThat(sent(job)).extracting(SentSignal::signal, SentSignal::questionId, SentSignal::isDiscarded)
			.containsExactly(tuple("refund-0", question, false), tuple("refund-0", question, true));
		assertThat(this.node.jobs().timeline(job)).filteredOn((entry) -> entry.kind().equals("answer"))
			.extracting(TimelineEntry::by, TimelineEntry::reason)
			.hasSize(2)
			.containsOnly(tuple("ada", "refund-0: within budget"));
		assertThat(this.node.jobs().timeline(job).toString()).doesNotContain(question.toString());
	}

	@Test
	void signalAnswersNoQuestion() {
		UUID job = asking(1);
		for (String name : List.of("refund-0", "question/" + questionOf(job))) {
			assertInvalid(() -> this.workflows.signal(job, name, FIVE), "signal");
		}
		assertThat(sent(job)).isEmpty();
	}

	@Test
	void signalMayHaveANameLikeThatOfAnAnswer() {
		String name = "question/" + UUID.randomUUID();
		UUID job = this.node.queue().enqueue("listen", name);
		this.node.run(job);
		this.workflows.signal(job, name, "yes");
		assertThat(finish(job)).isEqualTo("yes");
		assertThat(sent(job)).extracting(SentSignal::signal, SentSignal::questionId).containsExactly(tuple(name, null));
	}

	@Test
	void answersAndSignalsDoNotShareALimit() {
		UUID job = asking(2);
		this.workflows.answer(questionOf(job), FIVE, ADA);
		this.node.run(job);
		database.jdbc()
			.update("""
					insert into workhorse.event (id, name, payload, emitted_at, dispatched_at, job_id)
					select gen_random_uuid(), 'workhorse.signal/' || job_id || '/note', '1', emitted_at, dispatched_at, job_id
					from workhorse.event, generate_series(1, 999)
					where job_id = ?
					""",
					job);
		assertThat(this.workflows.signal(job, "last", 1)).isEqualTo(SignalOutcome.ACCEPTED);
		this.workflows.answer(questionOf(job), NINE, ADA);
		assertThat(finish(job)).isEqualTo("[5, 9]");
	}

	@Test
	void waitIsShownUnderTheNameOfItsStep() {
		UUID job = asking(1);
		database.clock().advance(Duration.ofMinutes(1));
		SignalWait wait = this.workflows.signalWait(job).orElseThrow();
		assertThat(wait.signal()).isEqualTo("refund-0");
		assertThat(wait.questionExcerpt()).contains("Grace");
		assertThat(wait.payloadExcerpt()).isEqualTo("1");
		assertThat(this.workflows.signalWaits(null, 10).items()).containsExactly(wait);
		assertThat(this.node.jobs().holds(List.of(job)).get(job)).extracting(JobHold::kind, JobHold::name)
			.contains(tuple("question", "refund-0"));
		assertThat(this.node.jobs().diagnose(job).orElseThrow().spans().items())
			.extracting(JobSpan::kind, JobSpan::name)
			.contains(tuple("question", "refund-0"));
	}

	@Test
	void listOmitsALongQuestion() {
		UUID job = this.node.queue().enqueue("choose", 0);
		this.node.run(job);
		assertThat(this.workflows.signalWaits(null, 10).items()).extracting(SignalWait::questionExcerpt)
			.containsOnlyNulls();
		assertThat(this.workflows.question(job).orElseThrow().content(String.class)).hasSize(2_000);
	}

	@Test
	void erasureRemovesQuestionsAndAnswers() {
		UUID job = asking(2);
		UUID answered = questionOf(job);
		this.workflows.answer(answered, new Decision(4711), ADA);
		this.node.run(job);
		UUID open = questionOf(job);
		this.node.jobs().erase(JobSearch.all().among(List.of(job)), new Audit("officer", "request"));
		assertThat(database.count("job_wait where job_id = '" + job + "'")).isZero();
		assertThat(database.jdbc()
			.queryForList("select concat(name, ' ', payload, audit) from workhorse.event where job_id = ?",
					String.class, job))
			.containsExactly("workhorse.signal/erased null");
		assertRefused(answered, new Decision(4711), Reason.UNKNOWN_QUESTION);
		assertRefused(open, FIVE, Reason.UNKNOWN_QUESTION);
	}

	private UUID asking(int rounds) {
		UUID job = this.node.queue().enqueue("refund", rounds);
		this.node.run(job);
		// consumes the wake-up that every suspension requests
		assertThat(this.node.run(job)).isEmpty();
		return job;
	}

	private UUID questionOf(UUID job) {
		return this.workflows.question(job).orElseThrow().id();
	}

	private List<SentSignal> sent(UUID job) {
		return this.workflows.sentSignals(job, null, 10).items();
	}

	private String finish(UUID job) {
		this.node.run(job);
		return this.workflows.await(job, String.class, Duration.ofMillis(1));
	}

	private Object assertRefused(UUID question, Object answer, Reason reason) {
		return assertThatExceptionOfType(AnswerRefusedException.class)
			.isThrownBy(() -> this.workflows.answer(question, answer, ADA))
			.returns(reason, AnswerRefusedException::reason);
	}

	private static void assertInvalid(Runnable call, String field) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(call::run)
			.returns(field, InvalidRequestException::field);
	}

	private static void inOtherThread(Supplier<?> work) {
		assertThat(CompletableFuture.supplyAsync(work)).succeedsWithin(Polling.TIMEOUT);
	}

	record Refund(String customer, int round) {
	}

	record Decision(int euros) {

		Decision {
			Assert.isTrue(euros >= 0, "'euros' must not be negative");
		}

	}

}
