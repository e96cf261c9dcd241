package dev.workhorse.internal.failure;

import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks when the log says that a rollback repeats a step.
 */
@Tag(Kind.EXHAUSTIVE)
class RolledBackStepsIntegrationTests extends AbstractFailureTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	@AutoClose
	private final Logs logs = new Logs();

	RolledBackStepsIntegrationTests() {
		super(database);
	}

	@Test
	void warnsOnceOfATransactionalHandler() {
		handle(HandlerDefinition.of("order", String.class, (text, job) -> chargeAndShip(job)).inTransaction());
		recordStepsOnFailure();
		enqueueAndRun("order");
		enqueueAndRun("order");
		assertThat(this.effects).containsExactly("charged", "undo []", "charged", "undo []");
		assertThat(warnings()).singleElement().asString().startsWith("WARN Checkpoint 'charge' of job type 'order'");
	}

	@Test
	void warnsOfTheApplicationsOwnTransaction() {
		TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(database.dataSource()));
		handle("order", (text, job) -> transaction.execute((status) -> chargeAndShip(job)));
		recordStepsOnFailure();
		enqueueAndRun("order");
		assertThat(this.effects).containsExactly("charged", "undo []");
		assertThat(warnings()).hasSize(1);
	}

	@Test
	void isSilentIfTheStepsStay() {
		handle("order", (text, job) -> chargeAndShip(job));
		recordStepsOnFailure();
		enqueueAndRun("order");
		assertThat(this.effects).containsExactly("charged", "undo [charge]");
		assertThat(warnings()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void checkpointBeforeAnEffectIsNamedOnlyIfARollbackLosesItsValue(boolean rollsBack) {
		handle(HandlerDefinition.of("order", String.class, (text, job) -> {
			job.checkpoint("book", Void.class, () -> null);
			UUID code = job.checkpoint("code", UUID.class, UUID::randomUUID);
			job.effect("mail", String.class, () -> effect("mailed " + code));
			return call("shipped");
		}).inTransaction());
		recordStepsOnFailure();
		this.down = rollsBack;
		enqueueAndRun("order");
		assertThat(this.logs.containing("WARN Checkpoint")).hasSize((rollsBack) ? 1 : 0)
			.allSatisfy((line) -> assertThat(line).contains("'code'", "a later effect stays done"));
	}

	@Test
	void transactionalHandlerWithoutAFailureHandlerIsWarnedOnlyByARollback() {
		handle(HandlerDefinition.of("order", String.class, (text, job) -> chargeAndShip(job)).inTransaction());
		this.down = false;
		enqueueAndRun("order");
		assertThat(warnings()).isEmpty();
		this.down = true;
		enqueueAndRun("order");
		assertThat(warnings()).singleElement().asString().contains("'charge'", "was rolled back");
	}

	@Test
	void failureHandlerSeesTheEffectOfATransactionalHandler() {
		handle(HandlerDefinition.of("order", String.class, (text, job) -> {
			job.effect("charge", String.class, () -> effect("charged"));
			job.checkpoint("book", String.class, () -> "booked");
			return job.effect("ship", String.class, () -> call("shipped"));
		}).inTransaction());
		recordStepsOnFailure();
		enqueueAndRun("order");
		assertThat(this.effects).containsExactly("charged", "undo [charge]");
		assertThat(warnings()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void compensationOutlivesARollbackIfItsRefundIsAnEffect(boolean effect) {
		handle("order", (text, job) -> chargeAndShip(job));
		handle(HandlerDefinition.of("order", String.class, (text, job) -> {
			job.failure().compensated();
			return (effect) ? job.effect("refund", String.class, () -> call("refunded")) : call("refunded");
		}).inTransaction().asFailureHandler());
		assertThat(job(enqueueAndRun("order")).isCompensated()).isEqualTo(effect);
	}

	@Test
	void workOfAnEffectMayRecordTheCompensation() {
		handle("order", (text, job) -> chargeAndShip(job));
		TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(database.dataSource()));
		handle(HandlerDefinition.of("order", String.class,
				(text, job) -> transaction.execute((status) -> job.effect("refund", String.class, () -> {
					job.failure().compensated();
					return "refunded";
				})))
			.asFailureHandler());
		assertThat(job(failureJob(enqueueAndRun("order"))).result()).contains("refunded");
	}

	private String chargeAndShip(JobContext job) {
		job.checkpoint("charge", String.class, () -> effect("charged"));
		return job.checkpoint("ship", String.class, () -> call("shipped"));
	}

	private void recordStepsOnFailure() {
		onFailure("order", (failure) -> effect("undo " + failure.steps()));
	}

	private List<String> warnings() {
		return this.logs.containing("use job.effect");
	}

}
