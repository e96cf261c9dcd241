package dev.workhorse.released;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.operations.RecoveryObstacle;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.workflow.SignalOptions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Checks what only dumps of schema version 3 and later contain.
 */
final class Version3Checks {

	private static final Audit AUDIT = new Audit("operator", "test");

	private final Workhorse node;

	private final Function<String, UUID> answers;

	Version3Checks(Workhorse node, Function<String, UUID> answers) {
		this.node = node;
		this.answers = answers;
	}

	void assertReadable() {
		assertThat(this.node.jobs().pauses()).extracting(QueuePause::queue, QueuePause::source)
			.containsExactly(tuple("broken", "breaker"), tuple("maintained", "operator"), tuple("paused", "operator"),
					tuple("throttled", "handler"));
		assertThat(job("postponed").postponements()).isOne();
		assertRetryIsRefused("compensated", RecoveryObstacle.COMPENSATED);
		assertRetryIsRefused("compensating", RecoveryObstacle.FAILURE_JOB_OPEN);
	}

	void assertErasedJobStaysErased() {
		assertThat(this.node.queue().enqueue("sleeping", "other", EnqueueOptions.idempotencyKey("erased")))
			.isEqualTo(id("erased"));
		assertThat(job("erased").payload()).isEqualTo("null");
		assertThat(job("erased").erasure().by()).isEqualTo("operator");
	}

	void unblockJobs() {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> answer(Map.of("approved", "maybe")))
			.withMessageContaining("approved");
		answer(Map.of("approved", true));
	}

	void assertResults() {
		assertThat(this.node.jobs().pauses()).isEmpty();
		assertThat(List.of("postponed", "throttled")).map((request) -> job(request).result())
			.containsOnly("\"attempt 1 after 1 postponement\"");
		assertThat(job("broken").result()).isEqualTo("\"release then today\"");
		assertThat(job("asking").result()).isEqualTo("\"Answer[approved=true]\"");
		assertThat(failureJobOf("compensated").result()).isEqualTo("\"release undone by release\"");
		assertThat(failureJobOf("compensating").result()).isEqualTo("\"release undone by today\"");
		assertRetryIsRefused("compensating", RecoveryObstacle.COMPENSATED);
	}

	private void assertRetryIsRefused(String request, RecoveryObstacle obstacle) {
		assertThatExceptionOfType(NotADeadLetterException.class)
			.isThrownBy(() -> this.node.jobs().retry(id(request), "today", AUDIT))
			.extracting(NotADeadLetterException::obstacle)
			.isEqualTo(obstacle);
	}

	private void answer(Object payload) {
		this.node.workflows().signal(id("asking"), "answer", payload, SignalOptions.defaults().refuseIfUnreadable());
	}

	private JobDetails failureJobOf(String request) {
		return this.node.jobs().find(job(request).failureJob()).orElseThrow();
	}

	private JobDetails job(String request) {
		return this.node.jobs().find(id(request)).orElseThrow();
	}

	private UUID id(String request) {
		return this.answers.apply(request);
	}

}
