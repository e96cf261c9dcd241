package dev.workhorse.internal.workflow;

import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.workflow.SignalOptions;
import dev.workhorse.workflow.SignalOutcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * When a signal is checked against the current wait, and what remains of one that is
 * discarded.
 */
class SignalRulesIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	SignalRulesIntegrationTests() {
		super(database);
	}

	private static final SignalOptions REFUSING = SignalOptions.defaults().refuseIfUnreadable();

	@BeforeEach
	void askForAVerdict() {
		handle("review", (text, job) -> effect(job.awaitSignal("verdict", Boolean.class, HOUR).toString()));
	}

	@Test
	void signalIsNotCheckedWhileItsJobIsNotWaiting() {
		UUID job = enqueueAndRun("review");
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.workflows.signal(job, "verdict", "maybe", REFUSING));
		this.jobs.runNow(job, ADA);
		assertThat(this.workflows.signal(job, "verdict", "maybe", REFUSING)).isEqualTo(SignalOutcome.ACCEPTED);
	}

	@Test
	void repeatOfAKeyIsNotCheckedAgainstALaterWait() {
		handle("twice", (text, job) -> {
			job.awaitSignal("first", "answer", String.class, HOUR);
			return job.awaitSignal("second", "answer", Boolean.class, HOUR);
		});
		UUID job = enqueueAndRun("twice");
		SignalOptions keyed = SignalOptions.idempotencyKey("k").refuseIfUnreadable();
		this.workflows.signal(job, "answer", "maybe", keyed);
		runDue();
		assertThat(this.workflows.signal(job, "answer", "maybe", keyed)).isEqualTo(SignalOutcome.REPLAYED);
	}

	@Test
	void endedWaitNoLongerStoresItsType() {
		UUID job = enqueueAndRun("review");
		assertThat(database.count("job_wait where answer_schema is not null")).isOne();
		this.workflows.signal(job, "verdict", true);
		runDue();
		assertThat(database.count("job_wait where answer_schema is not null")).isZero();
	}

}
