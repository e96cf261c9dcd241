package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.view.LingeringHandler;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.recurring.Recurrence;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A handler that hangs in a socket read holds back the next job of its schedule or key,
 * while the other jobs of its queue run.
 */
@Tag(dev.workhorse.testsupport.Kind.EXHAUSTIVE)
class HeldBackJobsIntegrationTests extends AbstractProviderTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Recurrence FIXED_DELAY = Recurrence.fixedDelay(BEAT);

	private final HandlerDefinition timed = this.mail.maxAttempts(9)
		.executionTimeout(BEAT)
		.retryPolicy(RetryPolicy.fixed(BEAT));

	static Stream<Recurrence> schedules() {
		return Stream.of(FIXED_DELAY, Recurrence.every(MINUTE), Recurrence.cron("0 1 0 * * *"));
	}

	@ParameterizedTest
	@MethodSource("schedules")
	void scheduleGoesOnOnceItsTimedOutHandlerIsReleased(Recurrence recurrence) {
		hangInARun(this.timed, recurrence);
		this.fleet.pass(MINUTE.plus(BEAT.multipliedBy(2)));
		followTheAdvice();
	}

	@Test
	void scheduleWithoutAnAttemptLeftMakesNoQueueLateButGoesOnAfterARelease() {
		hangInARun(this.timed, FIXED_DELAY.maxAttempts(1));
		this.fleet.pass(MINUTE);
		assertThat(kinds()).containsExactly("failed!", "lingering-handler");
		this.provider.recover();

		releaseAll();

		this.fleet.pass(BEAT);
		this.fleet.workUntil(() -> succeeded("mail") > 0);
	}

	@Test
	void scheduleGoesOnOnceItsAbortedHandlerIsReleased() {
		abort(hangInARun(this.mail, FIXED_DELAY));
		this.fleet.pass(MINUTE);
		followTheAdvice();
	}

	@Test
	void latestRequestRunsOnceTheTimedOutHandlerIsReleased() {
		startBesideAnExport(this.timed);
		hang(1, List.of(invokeLatest()));
		this.fleet.pass(BEAT.multipliedBy(2));
		invokeLatest();
		this.fleet.pass(MINUTE);
		followTheAdvice();
	}

	@Test
	void followUpRunsOnceTheTimedOutHandlerIsReleased() {
		EnqueueOptions debounced = EnqueueOptions.debounce(Debounce.reset("account", BEAT));
		startBesideAnExport(this.timed.maxAttempts(1));
		this.web.queue().enqueue("mail", "first", debounced);
		this.fleet.pass(BEAT);
		hang(1, List.of());
		this.web.queue().enqueue("mail", "second", debounced);
		this.fleet.pass(MINUTE);
		followTheAdvice();
	}

	@Test
	void adviceShowsOnlyTheHandlersOfTheTypeThatIsHeldBack() {
		hangInARun(this.timed, FIXED_DELAY);
		hang(2, List.of(this.web.queue().enqueue("sms", "x")));
		this.fleet.pass(MINUTE.multipliedBy(2));
		assertAdviceToRelease();
		assertThat(this.fleet.late().issue().nextStep()).contains("1 × Provider.send:").containsOnlyOnce("×");
	}

	@Test
	void backlogBesideTheScheduleKeepsItsOwnAdvice() {
		hangInARun(this.timed, FIXED_DELAY);
		addABacklog();
		this.fleet.pass(MINUTE);
		Finding late = this.fleet.late();
		assertThat(late.kind()).isEqualTo(Kind.LATE);
		assertThat(late.backlog()).isNotNull();
		assertThat(kinds()).contains("lingering-handler");
	}

	@Test
	void jobsThatAreNewPausedOrWithoutAHandlerAreNoBacklog() {
		hangInARun(this.timed, FIXED_DELAY);
		this.jobs.partPauses().pause(QueuePart.ofType("default", "sms"), ADA);
		this.web.queue().enqueue("sms", "x");
		this.web.queue().enqueue("fax", "x");
		this.fleet.pass(MINUTE);
		addABacklog();
		assertAdviceToRelease();
	}

	@Test
	void handlerThatHasJustLostItsAttemptMayStillReturn() {
		UUID run = hangInARun(this.mail, FIXED_DELAY);
		this.fleet.pass(BEAT.multipliedBy(2));
		abort(run);
		assertThat(this.fleet.late().kind()).isEqualTo(Kind.LATE);
		this.fleet.pass(BEAT.multipliedBy(2));
		assertAdviceToRelease();
	}

	@Test
	void supersededHandlerMayBeHealthyWhateverOtherTypesDo() {
		startBesideAnExport(this.mail);
		this.web.conductor().invoke("mail", "x", InvokeOptions.dedupeKey("account"));
		this.web.queue().enqueue("sms", "x", EnqueueOptions.defaults().executionTimeout(BEAT).maxAttempts(1));
		hang(2, List.of());
		this.web.conductor().invoke("mail", "x", InvokeOptions.dedupeKey("account").delay(MINUTE));
		invokeLatest();
		this.fleet.pass(MINUTE);
		assertThat(this.jobs.lingeringHandlers()).extracting(LingeringHandler::cause)
			.containsExactlyInAnyOrder("superseded", "timed-out");
		assertThat(this.fleet.late().kind()).isEqualTo(Kind.LATE);
	}

	private void startBesideAnExport(HandlerDefinition handler) {
		HandlerDefinition export = handler("export", (value, job) -> {
			this.fleet.block();
			return value;
		});
		// Exports usually take an hour, so they do not seem to hang.
		this.database.jdbc()
			.update("insert into workhorse.longest_run (type, run_ms, noted_at) values ('export', 3600000, workhorse.clock())");
		this.web.queue().enqueue("export", "x");
		start((node) -> node.workOn("default", 4).handler(export).handler(handler("sms", (value, job) -> send(value))),
				handler);
	}

	private UUID hangInARun(HandlerDefinition handler, Recurrence recurrence) {
		startBesideAnExport(handler);
		this.web.recurringJobs().put("digest", "mail", "x", recurrence);
		this.fleet.workUntil(() -> {
			this.fleet.pass(BEAT);
			return !this.begun.isEmpty();
		});
		hang(1, List.of());
		return this.database.jdbc().queryForObject("select id from workhorse.job where type = 'mail'", UUID.class);
	}

	private UUID invokeLatest() {
		return this.web.conductor().invoke("mail", "x", InvokeOptions.latest("account"));
	}

	private void addABacklog() {
		for (int key = 0; key < 3; key++) {
			this.web.queue().enqueue("export", "x", EnqueueOptions.defaults().concurrencyKey("tenant-" + key));
		}
	}

	private void assertAdviceToRelease() {
		Finding late = this.fleet.late();
		assertThat(late.kind()).isEqualTo(Kind.LATE_BEHIND_HANG);
		assertThat(late.hasStopped()).isTrue();
		assertThat(late.issue().nextStep()).startsWith("A job of type mail waits for a handler of its key or schedule")
			.endsWith(NextStep.BLOCKED_BY_LINGERING.text());
		assertThat(kinds()).contains("lingering-handler");
	}

	private void followTheAdvice() {
		assertAdviceToRelease();
		assertThat(this.begun).hasSize(1);
		this.provider.recover();

		releaseAll();

		this.fleet.workUntil(() -> succeeded("mail") > 0);
		assertThat(kinds()).doesNotContain("late", "lingering-handler");
	}

}
