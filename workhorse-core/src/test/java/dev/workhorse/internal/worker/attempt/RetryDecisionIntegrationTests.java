package dev.workhorse.internal.worker.attempt;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;

import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.handler.SwallowedSuspensionException;
import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.observation.AttemptOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RetryDecision}, and the {@link TransientFailure} that it finds.
 */
class RetryDecisionIntegrationTests extends AbstractPartsTests {

	private static final Duration LATER = Duration.ofMinutes(5);

	@Test
	void ordinaryFailureCountsForTheBreakerAndUsesTheAttempt() {
		assertThat(after(new CompletionException(new IOException()), attempt()).transientFailure())
			.isEqualTo(new TransientFailure("java.io.IOException", true, null));
	}

	@Test
	void postponementIsNoFailureAndPausesOnlyIfAsked() {
		String type = RetryLaterException.class.getName();
		AttemptResult postponed = after(RetryLaterException.withoutAttempt("429", LATER), attempt());
		assertThat(postponed.transientFailure()).isEqualTo(new TransientFailure(type, false, LATER));
		assertThat(postponed.attempt().requestedPause()).isZero();
		AttemptResult pausing = after(RetryLaterException.pausingQueue("503", LATER), attempt());
		assertThat(pausing.transientFailure()).isEqualTo(new TransientFailure(type, false, LATER));
		assertThat(pausing.attempt().requestedPause()).isEqualTo(LATER);
		assertThat(after(new RetryLaterException("503", LATER), attempt()).transientFailure())
			.isEqualTo(new TransientFailure(type, true, null));
	}

	@Test
	void cancelledLostAndUnreadableAttemptsSayNothingOfTheProvider() {
		List<Attempt> attempts = List.of(attempt(), attempt(), attempt());
		attempts.get(0).cancel();
		attempts.get(1).loseLease(false);
		attempts.get(2).payload().markAsUnreadable();
		assertThat(attempts).extracting((attempt) -> after(new IOException(), attempt).transientFailure())
			.containsOnlyNulls();
	}

	@Test
	void failedProbeIsDueAgainAtOnceOrWhenItsHandlerSays() {
		assertThat(after(new IOException(), probe()).postponement()).isZero();
		assertThat(after(new RetryLaterException("503", LATER), probe()).postponement()).isEqualTo(LATER);
	}

	@Test
	void probeIsNotPostponedPastItsDeadline() {
		UUID job = job();
		setJob(job, "options = options || jsonb_build_object('deadline', cast(? as text))", NOW.plus(LATER));
		AttemptResult result = after(new RetryLaterException("503", LATER), this.runner.acceptProbe(claimAll().get(0)));
		assertThat(result).extracting(AttemptResult::outcome, AttemptResult::postponement)
			.containsExactly(AttemptOutcome.FAILED, null);
	}

	@Test
	void outermostExceptionOfWorkhorseDecides() {
		RetryLaterException later = new RetryLaterException("503", LATER);
		assertThat(after(new PermanentFailureException("no", later), attempt()).outcome())
			.isEqualTo(AttemptOutcome.FAILED);
		Attempt attempt = attempt();
		assertThat(after(new IOException(later), attempt).delay()).isEqualTo(LATER);
		assertThat(attempt.error()).isSameAs(later);
		after(new CompletionException(new IOException()), attempt);
		assertThat(attempt.error()).isInstanceOf(CompletionException.class);
	}

	@Test
	void exceptionThatIsNotRetriedCountsAsThrownOrInsideAWrapperOfTheJdk() {
		handle(work((payload, job) -> payload).noRetryFor(IOException.class));
		assertThat(after(new CompletionException(new IOException()), attempt()).outcome())
			.isEqualTo(AttemptOutcome.FAILED);
		assertThat(after(new IOException(new RetryLaterException("503", LATER)), attempt()).outcome())
			.isEqualTo(AttemptOutcome.FAILED);
		assertThat(after(new IllegalStateException(new IOException()), attempt()).outcome())
			.isEqualTo(AttemptOutcome.RETRIED);
	}

	@ParameterizedTest
	@ValueSource(classes = { Throwable.class, Exception.class, RuntimeException.class })
	void broadClassThatIsNotRetriedSparesARequestToRunLater(Class<? extends Throwable> broad) {
		handle(work((payload, job) -> payload).noRetryFor(broad));
		RetryLaterException later = new RetryLaterException("503", LATER);
		assertThat(List.of(later, new CompletionException(later), new IllegalStateException(later)))
			.extracting((error) -> after(error, attempt()).delay())
			.containsOnly(LATER);
		assertThat(after(RetryLaterException.withoutAttempt("429", LATER), attempt()).postponement()).isEqualTo(LATER);
		assertThat(after(new IllegalStateException(), attempt()).outcome()).isEqualTo(AttemptOutcome.FAILED);
	}

	@Test
	void requestToRunLaterIsNotRetriedIfItsOwnClassIsNamed() {
		handle(work((payload, job) -> payload).noRetryFor(RetryLaterException.class));
		assertThat(after(new RetryLaterException("503", LATER), attempt()).outcome()).isEqualTo(AttemptOutcome.FAILED);
	}

	@Test
	void swallowedWaitIsNotRetried() {
		assertThat(after(new SwallowedSuspensionException("nap", null), attempt()).outcome())
			.isEqualTo(AttemptOutcome.FAILED);
	}

	@Test
	void handlersLimitLeavesANewPayloadItsAttempt() {
		handle(work((payload, job) -> payload).maxAttempts(2));
		UUID job = job();
		setJob(job, "options = options || '{\"minAttempts\": \"3\"}'");
		assertThat(attempt(job).maxAttempts()).isEqualTo(3);
	}

	private static AttemptResult after(Throwable error, Attempt attempt) {
		return RetryDecision.resultOfFailure(error, attempt, Duration.ZERO);
	}

}
