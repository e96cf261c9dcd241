package dev.workhorse.internal.failure;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A job that is superseded after a step gets its failure job.
 */
class SupersededStepsIntegrationTests extends AbstractFailureTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private Runnable afterFirstCharge = () -> {
	};

	SupersededStepsIntegrationTests() {
		super(database);
	}

	@BeforeEach
	void declareHandlers() {
		handle("order", (order, job) -> {
			job.effect("charge", String.class, () -> effect("charge " + order));
			if (order.equals("old")) {
				this.afterFirstCharge.run();
				call("ship old");
			}
			return order;
		});
		onFailure("order", (failure) -> {
			failure.compensated();
			effect("refund " + failure.step("charge", String.class).orElseThrow() + ", " + failure.errorType());
		});
		this.node.start();
	}

	@ParameterizedTest
	@ValueSource(strings = { "latest", "followUp", "dedupeKey" })
	void chargeIsRefundedIfANewerRequestComesDuringTheRun(String mode) {
		this.afterFirstCharge = () -> request(mode, "new");
		request(mode, "old");
		advanceAndRun(Duration.ofSeconds(1));
		advanceAndRun(Duration.ofSeconds(1));
		assertOneRefund();
	}

	@ParameterizedTest
	@ValueSource(strings = { "latest", "followUp" })
	void chargeIsRefundedIfANewerRequestComesBeforeTheRetry(String mode) {
		request(mode, "old");
		advanceAndRun(Duration.ofSeconds(1));
		request(mode, "new");
		advanceAndRun(Duration.ofSeconds(1));
		assertOneRefund();
	}

	@Test
	void supersededJobIsKeptUntilItsFailureJobHasEnded() {
		Maintenance maintenance = new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS);
		this.afterFirstCharge = () -> request("latest", "new");
		UUID old = request("latest", "old");
		this.node.run(old);
		database.clock().advance(Duration.ofDays(2));
		maintenance.run();
		runDue();
		assertOneRefund();
		maintenance.run();
		assertThat(this.jobs.find(old)).isEmpty();
		assertThat(database.count("job_failure")).isZero();
	}

	private void assertOneRefund() {
		assertThat(this.effects).containsExactlyInAnyOrder("charge old", "charge new", "refund charge old, superseded");
	}

	private UUID request(String mode, String order) {
		if (mode.equals("followUp")) {
			return this.node.queue()
				.enqueue("order", order,
						EnqueueOptions.debounce(Debounce.reset("key", Duration.ofSeconds(1))).maxAttempts(3));
		}
		InvokeOptions options = (mode.equals("latest")) ? InvokeOptions.latest("key") : InvokeOptions.dedupeKey("key");
		return this.node.conductor().invoke("order", order, options.maxAttempts(3));
	}

}
