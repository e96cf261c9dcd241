package dev.workhorse.internal.setup;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The log names a default that is about to surprise, unless the application has chosen.
 */
class DefaultsAdviceIntegrationTests {

	private static final Recurrence HOURLY = Recurrence.every(Duration.ofHours(1));

	private static final Audit AUDIT = new Audit("ada", "test");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2030-01-01T00:00:00Z"));

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	@AutoClose
	private final Logs logs = new Logs();

	private final List<UUID> givenUp = new ArrayList<>();

	private final String type = database.unique("type");

	@Test
	void fewAttemptsReachTheFailureHandlerBeforeTheNextRun() {
		Workhorse node = manual(failing().recurring(this.type, HOURLY).maxAttempts(6), givingUp());
		assertThat(this.logs.warnings()).isEmpty();
		node.recurringJobs().runNow(this.type, AUDIT);
		for (int minutes = 0; minutes < 60; minutes += 4) {
			Nodes.runDue(node);
			database.clock().advance(Duration.ofMinutes(4));
		}
		assertThat(this.givenUp).hasSize(1);
	}

	@Test
	void scheduleOfTheRunTimeNamesItsZoneOnce() {
		Workhorse node = database.builder().build();
		node.recurringJobs().put("berlin", this.type, 1, Recurrence.cron("0 0 6 * * *").zone("Europe/Berlin"));
		node.recurringJobs().put("hourly", this.type, 1, HOURLY);
		node.recurringJobs().put("first", this.type, 1, Recurrence.cron("0 0 6 * * *"));
		node.recurringJobs().put("second", this.type, 1, Recurrence.cron("0 0 7 * * *"));
		node.recurringJobs().put("daily", this.type, 1, Recurrence.every(Duration.ofDays(1)));
		assertThat(this.logs.containing("zone of this JVM")).satisfiesExactly(
				(line) -> assertThat(line).contains("'first'", "T06:00:00Z", "workhorse.recurring.zone"),
				(line) -> assertThat(line).contains("'daily' counts its days in UTC", "use 'cron' and 'zone'"));
	}

	private Workhorse manual(HandlerDefinition... handlers) {
		return this.nodes.start((builder) -> {
			List.of(handlers).forEach(builder::handler);
			return builder.manual();
		});
	}

	private HandlerDefinition failing() {
		return Nodes.handling(this.type, Integer.class, (payload, job) -> {
			throw new IllegalStateException("down");
		});
	}

	private HandlerDefinition givingUp() {
		return Nodes.handling(this.type, Integer.class, (payload, job) -> this.givenUp.add(job.jobId()))
			.asFailureHandler();
	}

}
